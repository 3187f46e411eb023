// SPDX-License-Identifier: Apache-2.0
// Actions of the protocol that break a rule.
#include "base/base64url.hpp"
#include "functions.hpp"
#include "network.hpp"
#include "token_vectors.hpp"

namespace vectors {

namespace {

struct ActionCase {
    const char* name;
    Rule rule;
    Json action;
};

void add_all(VectorFiles& out, const Network& net, const std::vector<ActionCase>& cases) {
    for (const auto& [name, rule, action] : cases)
        add_refused_entry(out, name, rule, net, net.try_tx("founder", {action}));
}

Json bare(const char* action) { return Json::object({{"action", action}}); }
Json with(Json action, const char* member, Json value) {
    action.set(member, std::move(value));
    return action;
}

Json of_token(const std::string& token) { return ledger::register_wallet_action(token, {}); }

void add_wallets(VectorFiles& out) {
    const Network net;
    const auto token = net.wallet_token("alice");
    const auto valid = of_token(token);
    const Network other{{}, kStart + 1};
    add_all(
        out, net,
        {{"register_wallet without roles", "5.03", with(bare("register_wallet"), "token", token)},
         {"register_wallet, token a number", "5.03", with(valid, "token", 1)},
         {"register_wallet, roles a string", "5.05", with(valid, "roles", "admin")},
         {"register_wallet, roles not sorted", "5.05",
          with(valid, "roles", json(R"(["miner","admin"])"))},
         {"register_wallet, a role with an invalid name", "5.05",
          with(valid, "roles", json(R"(["Miner"])"))},
         {"register_wallet, signed by another", "2.10",
          of_token(sign(jose::Typ::wallet, ledger::wallet_payload("alice", key("alice"), nullptr,
                                                                  {kStart}, {kStart + 9})))},
         {"register_wallet, a key over key_bits_max", "2.07", of_token(net.wallet_token("heidi"))},
         {"register_wallet, a registered key", "5.06", of_token(net.wallet_token("founder"))},
         {"register_wallet, no aud at height 1", "5.08",
          of_token(net.wallet_token("alice", false))},
         {"register_wallet, aud of another network", "5.08", of_token(other.wallet_token("alice"))},
         {"set_roles without take", "5.03",
          wallet_action("set_roles", "founder", Json::object({{"give", Json(Json::Array{})}}))},
         {"set_roles, wallet in hex", "5.03",
          with(set_roles("founder", {}), "wallet", base::hex(key("founder").id().hash))},
         {"set_roles of an unknown wallet", "5.14", set_roles("alice", {})},
         {"order: set_roles checks the wallet before the roles", "5.14",
          set_roles("alice", {"b", "a"})},
         {"set_roles, give is not sorted", "5.05", set_roles("founder", {"b", "a"})},
         {"set_roles, take is not sorted", "5.05", set_roles("founder", {}, {"b", "a"})},
         {"set_roles, take a string", "5.05", with(set_roles("founder", {}), "take", "admin")},
         {"set_roles, the last admin", "5.15", set_roles("founder", {}, {"admin"})},
         {"set_roles, the last miner", "5.15", set_roles("founder", {}, {"miner"})},
         {"set_roles, the last witness", "5.15", set_roles("founder", {}, {"witness"})},
         {"set_roles gives and takes the last admin's role", "5.15",
          set_roles("founder", {"admin"}, {"admin"})},
         {"revoke_wallet with an unknown argument", "5.03",
          with(wallet_action("revoke_wallet", "founder"), "x", 1)},
         {"revoke_wallet of an unknown wallet", "5.14", wallet_action("revoke_wallet", "alice")},
         {"revoke_wallet, the last admin", "5.15", wallet_action("revoke_wallet", "founder")},
         {"restore_wallet without wallet", "5.03", bare("restore_wallet")},
         {"restore_wallet of an unknown wallet", "5.14", wallet_action("restore_wallet", "alice")},
         {"restore_wallet of a wallet that is not revoked", "5.14",
          wallet_action("restore_wallet", "founder")},
         {"set_key without token", "5.03", wallet_action("set_key", "founder")},
         {"set_key of an unknown wallet", "5.14",
          wallet_action("set_key", "alice", Json::object({{"token", token}}))},
         {"set_key, not a token", "2.02",
          wallet_action("set_key", "founder", Json::object({{"token", "x"}}))},
         {"set_key, the same key", "5.06", set_key(net, "founder", "founder")}});
}

void add_functions(VectorFiles& out) {
    const Network net;
    const auto of = [](const char* member, Json value) {
        auto payload = note_payload();
        payload.set(member, std::move(value));
        return register_function(payload);
    };
    const auto token = *register_function(note_payload()).find("token");
    const auto small = json(R"({"type":"string"})");
    const auto object = R"({"additionalProperties":false,"type":"object","properties":)";
    add_all(out, net,
            {{"register_function with an unknown argument", "5.03",
              with(of("iat", 1), "roles", Json(Json::Array{}))},
             {"register_function, token a list", "5.03",
              with(bare("register_function"), "token", Json(Json::Array{}))},
             {"register_function, signed by an unknown key", "2.08",
              register_function(note_payload(), "alice")},
             {"register_function, a changed signature", "2.09",
              with(bare("register_function"), "token", with_wrong_signature(*token.string()))},
             {"register_function, named as an action", "5.09", of("name", "set_roles")},
             {"register_function, a reserved name", "5.09", of("name", "share_key")},
             {"register_function, named propose_change", "5.09", of("name", "propose_change")},
             {"register_function, named vote", "5.09", of("name", "vote")},
             {"register_function, a collection of the protocol", "5.09",
              of("collections", json(R"(["notes","wallets"])"))},
             {"register_function, a reserved collection", "5.09",
              of("collections", json(R"(["epochs"])"))},
             {"register_function, the collection of open changes", "5.09",
              of("collections", json(R"(["open_changes"])"))},
             {"register_function, params of another type than object", "5.11", of("params", small)},
             {"register_function, a property named action", "5.11",
              of("params", json(std::string{object} + R"({"action":{"type":"string"}}})"))},
             {"register_function, an unsupported keyword", "5.11",
              of("params", json(std::string{object} + R"({"a":{"type":"string","format":"x"}}})"))},
             {"register_function, image is not base64url", "5.12", of("image", "T0lTQ==")},
             {"register_function, image is incomplete", "5.12", of("image", "T0lTQw")},
             {"register_function, cells below the image", "5.13", of("cells", 3)},
             {"register_function, cells over cells_max", "5.13", of("cells", 65'537)},
             {"register_function, gas_max 0", "5.13", of("gas_max", 0)},
             {"register_function, gas_max over tx_gas_max", "5.13", of("gas_max", 1'000'001)},
             {"retire_function without name", "5.03", bare("retire_function")},
             {"retire_function, an invalid name", "5.03",
              with(bare("retire_function"), "name", "Note")},
             {"retire_function of an unknown function", "5.01",
              with(bare("retire_function"), "name", "note")}});
    auto both = note_payload();
    both.set("name", "vote");
    both.set("cells", 3);
    add_all(out, net, {{"order: the budget before the name", "5.13", register_function(both)}});
    both.set("params", small);
    add_all(out, net, {{"order: the schema before the budget", "5.11", register_function(both)}});
}

void add_params(VectorFiles& out) {
    ledger::Params low;
    low.difficulty_min = 1;
    const Network net{low};  // its difficulty is 256
    const auto changed = [](const char* name, Json value, std::int64_t after = 64) {
        return set_params(Json::object({{name, std::move(value)}}), after);
    };
    const auto valid = changed("gap_max", 2);
    add_all(out, net,
            {{"set_params without changes", "5.03",
              Json::object({{"action", "set_params"}, {"after", 64}})},
             {"set_params, changes a list", "5.03", with(valid, "changes", Json(Json::Array{}))},
             {"set_params, no change", "5.03", set_params(Json::object())},
             {"set_params, after 63 blocks", "5.18", changed("gap_max", 2, 63)},
             {"set_params, after 10,000,001 blocks", "5.18", changed("gap_max", 2, 10'000'001)},
             {"set_params, after a string", "5.18", with(valid, "after", "64")},
             {"set_params, protocol version 0", "5.18", changed("protocol_version", 0)},
             {"set_params, protocol version 3", "5.18", changed("protocol_version", 3)},
             {"set_params, protocol version a string", "5.18", changed("protocol_version", "2")},
             {"set_params, an unknown parameter", "5.18", changed("gap_min", 2)},
             {"set_params, a parameter a string", "5.18", changed("gap_max", "2")},
             {"set_params, a parameter below its limit", "5.18", changed("gap_max", 1)},
             {"set_params, block_gas_max below tx_gas_max", "5.18",
              set_params(json(R"({"block_gas_max":1000000,"tx_gas_max":1000001})"))},
             {"set_params, checkpoint_interval", "5.18", changed("checkpoint_interval", 5)},
             {"set_params, segment_blocks_max", "5.18", changed("segment_blocks_max", 8'193)},
             {"set_params, segment_bytes_max", "5.18", changed("segment_bytes_max", 1'024)},
             {"set_params, difficulty_min above a sixteenth of the difficulty", "5.18",
              changed("difficulty_min", 17)},
             {"order: set_params checks after before changes", "5.18",
              set_params(Json::object(), 63)}});
    auto latest = net;
    latest.mine({latest.tx("founder", {changed("gap_max", 2, 10'000'000)}),
                 latest.tx("founder", {changed("difficulty_min", 16)}),
                 latest.tx("founder", {changed("protocol_version", 2), changed("gap_max", 3)})});
    add_valid_chain(out, "changes of parameters at their limits", latest);
    // The present value is always allowed, also if it is above a sixteenth.
    const Network high;
    add_refused_entry(out, "set_params, difficulty_min above its present value", "5.18", high,
                      high.try_tx("founder", {changed("difficulty_min", 257)}));
    auto kept = high;
    kept.mine({kept.tx("founder", {changed("difficulty_min", 256)})});
    add_valid_chain(out, "difficulty_min keeps its value", kept);
}

/// The limit for difficulty_min depends on the difficulty of the block, not on that of its parent.
void add_rising_difficulty(VectorFiles& out) {
    ledger::Params params;
    params.difficulty_min = 1;
    params.half_life_seconds = 10;
    Network net{params};
    net.mine_to(2);
    net.mine({}, "founder", 1);
    net.mine({}, "founder", 1);
    const auto before = net.tip()->header().difficulty;
    const auto next = chain::next_difficulty(chain::header_parent(*net.tip()), params);
    out.require(next / 16 > before / 16, "the difficulty rises");
    const auto plan = [](std::int64_t value) {
        return set_params(Json::object({{"difficulty_min", value}}));
    };
    add_refused_entry(out, "set_params, difficulty_min above a sixteenth of a rising difficulty",
                      "5.18", net, net.try_tx("founder", {plan(next / 16 + 1)}));
    net.mine({net.tx("founder", {plan(next / 16)})});
    add_valid_chain(out, "difficulty_min of a sixteenth of a rising difficulty", net);
}

void add_evidence(VectorFiles& out) {
    ledger::Params params;
    params.checkpoint_interval = 1;
    Network net{params};
    net.mine({net.tx("founder", {net.admit("alice", {}), net.admit("bob", {"witness"})})});
    const Network other{params, kStart + 1};
    const auto zero = net.checkpoint(0);
    const ledger::Checkpoint first{{1}, net.at(1).id()};
    const auto far = [](std::int64_t height) {
        return ledger::Checkpoint{{height}, {base::sha256(std::to_string(height))}};
    };
    const auto one = net.vote("bob", zero, first);
    const auto two = net.vote("bob", zero, {{1}, zero.id});
    add_all(
        out, net,
        {{"evidence of one vote", "5.03",
          Json::object({{"action", "evidence"}, {"votes", Json(Json::Array(1, Json{one}))}})},
         {"evidence, a number for a vote", "5.03",
          Json::object({{"action", "evidence"}, {"votes", json("[1,2]")}})},
         {"evidence, not tokens", "2.02", evidence("x", "y")},
         {"order: the first vote of evidence before the second", "2.02",
          Json::object({{"action", "evidence"}, {"votes", json(R"(["x",2])")}})},
         {"evidence, a transaction", "2.04", evidence(one, sign(jose::Typ::transaction, "{}"))},
         {"evidence from another network", "4.02", evidence(one, other.vote("bob", zero, first))},
         {"evidence against an unknown key", "2.08",
          evidence(net.vote("carol", zero, first), net.vote("carol", zero, {{1}, zero.id}))},
         {"evidence, a changed signature", "2.09", evidence(one, with_wrong_signature(two))},
         {"evidence, one vote twice", "5.17", evidence(one, one)},
         {"evidence, of two keys", "5.17", evidence(one, net.vote("founder", zero, first))},
         {"order: evidence of two keys before their signatures", "5.17",
          evidence(with_wrong_signature(one), other.vote("founder", zero, first))},
         {"order: the network of a vote in evidence before its key", "4.02",
          evidence(other.vote("carol", zero, first), other.vote("carol", zero, first))},
         {"evidence, consecutive votes", "5.17",
          evidence(net.vote("bob", zero, far(2)), net.vote("bob", far(2), far(3)))},
         {"evidence, votes that overlap", "5.17",
          evidence(net.vote("bob", zero, far(2)), net.vote("bob", far(1), far(3)))},
         {"evidence against a wallet without the role", "5.17",
          evidence(net.vote("alice", zero, first), net.vote("alice", zero, {{1}, zero.id}))}});
    // The keys are read from the current state, not from the state before the block.
    auto same_block = net;
    const auto by_carol =
        evidence(net.vote("carol", zero, first), net.vote("carol", zero, {{1}, zero.id}));
    same_block.mine({same_block.tx("founder", {net.admit("carol", {"witness"})}),
                     same_block.tx("alice", {by_carol})});
    add_valid_chain(out, "evidence against a witness that the same block registers", same_block);
    auto surrounding = net;
    surrounding.mine({surrounding.tx(
        "alice", {evidence(net.vote("bob", far(1), far(2)), net.vote("bob", zero, far(3)))})});
    add_valid_chain(out, "evidence of a vote that surrounds another", surrounding);
    add_refused_entry(out, "evidence, a second time", "5.17", surrounding,
                      surrounding.try_tx("alice", {evidence(one, two)}));
    add_refused_entry(out, "evidence against the last witness", "5.15", surrounding,
                      surrounding.try_tx("alice", {evidence(net.vote("founder", zero, first),
                                                            net.vote("founder", zero, far(1)))}));
    auto hashes = net;
    const auto other_hash =
        testnet::sign_vote(signer("bob"), net.id(), zero, first, base::sha256("x"));
    hashes.mine({hashes.tx("alice", {evidence(one, other_hash)})});
    add_valid_chain(out, "evidence of votes that differ only in the hash of finality/now", hashes);
    auto revoked = net;
    revoked.mine({revoked.tx("founder", {wallet_action("revoke_wallet", "bob")})});
    add_refused_entry(out, "evidence against a revoked wallet", "2.08", revoked,
                      revoked.try_tx("alice", {evidence(one, two)}));
}

}  // namespace

void add_refused_actions(VectorFiles& out) {
    add_wallets(out);
    add_functions(out);
    add_params(out);
    add_rising_difficulty(out);
    add_evidence(out);
}

}  // namespace vectors
