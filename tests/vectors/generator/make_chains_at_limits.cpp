// SPDX-License-Identifier: Apache-2.0
// Valid chains that reach a limit, and the same chains one step beyond it, which must be refused.
#include "base/base64url.hpp"
#include "functions.hpp"
#include "ledger/limits.hpp"
#include "network.hpp"
#include "oisc/image.hpp"

namespace vectors {

Json function_of(const char* name, const oisc::Image& image, std::int64_t gas_max) {
    return Json::object({{"cells", static_cast<std::int64_t>(image.cells.size())},
                         {"collections", json(R"(["notes","things"])")},
                         {"gas_max", gas_max},
                         {"iat", 0},
                         {"image", base::base64url(oisc::encode(image))},
                         {"name", name},
                         {"params", json(R"({"additionalProperties":false,"type":"object"})")},
                         {"roles", Json(Json::Array{})},
                         {"version", 1}});
}

Json endless_function(std::int64_t gas_max) {
    oisc::Image image;
    image.cells = {3, 3, 0, 0};  // the last cell stays 0, so the instruction branches to itself
    image.code = 3;
    return function_of("burn", image, gas_max);
}

Json trapping_function() {
    oisc::Image image;
    image.cells = {-3, 3, 0, 0};
    image.code = 3;
    return function_of("trap", image);
}

namespace {

/// Returns the gas of a transaction without its actions.
std::int64_t base_gas(const std::string& token) {
    return 100 + 8 * static_cast<std::int64_t>(token.size());
}

/// Blocks that use exactly `block_gas_max`, and 1 more.
void add_gas(VectorFiles& out) {
    ledger::Params params;
    params.block_gas_max = 1'000'000;
    Network net{params};
    const auto burn = Json::object({{"action", "burn"}});
    const auto more = Json::object({{"action", "char"}});  // a name of the same length
    const auto left = 500'000 - base_gas(net.try_tx("founder", {burn}));
    auto second = endless_function(left + 1);
    second.set("name", "char");
    net.mine({net.tx("founder", {register_function(endless_function(left))}),
              net.tx("founder", {register_function(second)})});
    auto exact = net;
    exact.mine({exact.tx("founder", {burn}), exact.tx("founder", {burn})});
    add_valid_chain(out, "a block that uses block_gas_max", exact);
    auto over = net;
    const auto first = over.tx("founder", {burn});
    add_refused_block(out, "block gas", "3.15", net, net.block({first, over.tx("founder", {more})}),
                      {2, 1});
}

/// Transactions that use exactly `tx_gas_max` before their actions run, and more.
void add_fixed_gas(VectorFiles& out) {
    std::vector<Json> actions;
    for (char name = 'a'; name < 'a' + 15; ++name) {
        auto function = endless_function(1);
        function.set("name", std::string(4, name));
        actions.push_back(register_function(function));
    }
    ledger::Params params;
    params.tx_gas_max =
        base_gas(Network{}.try_tx("founder", actions)) + 15 * ledger::kRegisterFunctionGas;
    Network net{params};
    const ledger::TxFields longer{net.id(), 1, {net.time()}, {net.time() + 600}, actions};
    auto payload = ledger::tx_payload(longer);
    payload.insert(1, 3, ' ');  // three spaces are four more characters of base64url
    add_refused_entry(out, "fixed gas above tx_gas_max", "5.04", net,
                      jose::sign_token(signer("founder"), jose::Typ::transaction, payload));
    net.mine({net.tx("founder", actions)});
    add_valid_chain(out, "fixed gas of exactly tx_gas_max", net);
}

/// The largest token does not use more gas than the lowest `tx_gas_max`.
void add_largest_token(VectorFiles& out) {
    ledger::Params params;
    params.tx_gas_max = 650'000;
    Network net{params};
    net.mine({net.tx("founder", {register_function(note_payload())})});
    const auto payload = ledger::tx_payload(net.next_fields("founder", {note("t")}));
    const auto padded = [&](std::size_t spaces) {
        return jose::sign_token(signer("founder"), jose::Typ::transaction,
                                payload + std::string(spaces, ' '));
    };
    std::size_t spaces = (ledger::kEntryBytesMax - padded(0).size()) * 3 / 4;
    while (padded(spaces + 1).size() <= ledger::kEntryBytesMax) ++spaces;
    net.mine({padded(spaces)});
    add_valid_chain(out, "the largest token in the lowest tx_gas_max", net);
}

void add_times(VectorFiles& out) {
    Network net;
    net.mine({net.tx("founder", {register_function(note_payload())})});
    const auto at = net.time() + 5;  // of the next block
    const auto tx = [&](std::int64_t seq, std::int64_t iat, std::int64_t exp) {
        return net.tx("founder", {net.id(), seq, {iat}, {exp}, std::vector<Json>(1, note("t"))});
    };
    auto valid = net;
    valid.mine({tx(2, at, at), tx(3, at - kDay, at), tx(4, at, at + kDay)});
    add_valid_chain(out, "times at their limits", valid);
    add_refused_entry(out, "not yet valid", "4.04", net, tx(2, at + 1, at + 2));
    add_refused_entry(out, "expired", "4.05", net, tx(2, at - 10, at - 1));
    add_refused_entry(out, "exp below iat", "4.03", net, tx(2, at, at - 1));
    add_refused_entry(out, "a lifetime of a day and a second", "4.03", net,
                      tx(2, at - 1, at + kDay));
    add_refused_entry(out, "order: lifetime before time", "4.03", net,
                      tx(2, at + 1, at + kDay + 2));
    add_valid_chain(out, "a minute ahead of the clock", net, net.time() - 60);
    add_refused_block(out, "over a minute ahead of the clock", "3.13", net, net.block({}),
                      {2, std::nullopt, at - 61});
}

void add_registrations_at_edges(VectorFiles& out) {
    ledger::Params params;
    params.block_entries_max = 256;
    params.cells_max = 100;
    params.key_bits_max = 3'072;
    Network net{params};
    const auto at = net.time() + 5;
    const auto has_aud = net.id();
    const auto wallet = [&](const char* who, std::int64_t iat, std::int64_t exp) {
        return ledger::register_wallet_action(
            jose::sign_token(signer(who), jose::Typ::wallet,
                             ledger::wallet_payload(who, key(who), &has_aud, {iat}, {exp})),
            {});
    };
    const auto refused = [&](const char* name, Rule rule, const Json& action) {
        add_refused_entry(out, name, rule, net, net.try_tx("founder", {action}));
    };
    refused("a wallet token that is not valid yet", "5.07", wallet("alice", at + 1, at + 2));
    refused("an expired wallet token", "5.07", wallet("alice", at - 9, at - 1));
    refused("a wallet token valid for over 90 days", "5.07",
            wallet("alice", at - 1, at + 90 * kDay));
    auto function = note_payload();
    function.set("cells", 101);
    refused("cells over cells_max", "5.13", register_function(function));
    function.set("cells", 100);
    function.set("gas_max", 1'000'001);
    refused("gas_max over tx_gas_max", "5.13", register_function(function));
    function.set("gas_max", 1'000'000);
    const auto roles = [](int count) {
        Json::Array names;
        for (int i = 0; i < count; ++i) names.emplace_back("r" + std::to_string(10 + i));
        return names;
    };
    refused("a list of seventeen roles", "5.05", set_roles("founder", {}, roles(17)));
    // The founder has three roles already.
    refused("seventeen roles of a wallet", "5.05", set_roles("founder", roles(14)));
    net.mine({net.tx("founder",
                     {register_function(function), wallet("alice", at, at),
                      wallet("bob", at - 90 * kDay, at), wallet("carol", at, at + 90 * kDay)}),
              net.tx("founder", {net.admit("heidi", {"miner"}), set_roles("founder", roles(13)),
                                 set_roles("founder", {"r99"}, roles(1))})});
    net.mine({net.tx("heidi", {note("with 3,072 bits")})}, "heidi");
    add_valid_chain(out, "registrations at their limits", net);
    add_refused_block(out, "entries over block_entries_max", "3.01", net,
                      net.block(std::vector<std::string>(257, "x")), {3});
}

}  // namespace

void add_chains_at_limits(VectorFiles& out) {
    add_gas(out);
    add_fixed_gas(out);
    add_largest_token(out);
    add_times(out);
    add_registrations_at_edges(out);
}

}  // namespace vectors
