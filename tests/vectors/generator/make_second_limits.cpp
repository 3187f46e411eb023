// SPDX-License-Identifier: Apache-2.0
// Rule 3.24: the transactions of all blocks with the same time share the limits of one block.
#include "base/base64url.hpp"
#include "functions.hpp"
#include "ledger/usage.hpp"

namespace vectors {

namespace {

const Network::BlockOptions kNextSecond{.after = 1, .follows_up = true};

/// Returns the founder's transaction with this `seq`, whose line has `bytes` bytes.  Base64url has
/// only three of four lengths; for the others, the line is one byte shorter.
std::string padded_note(const Network& net, std::int64_t seq, std::size_t bytes) {
    auto fields = net.next_fields("founder", {note("t")});
    fields.seq = seq;
    auto payload = ledger::tx_payload(fields);
    static const auto kOutsidePayload =
        net.tx("founder", fields).size() - base::base64url(payload).size() + 1;
    payload.resize((bytes - kOutsidePayload) * 3 / 4, ' ');
    return jose::sign_token(signer("founder"), jose::Typ::transaction, payload);
}

/// One block comes close to both limits, so that all vectors share its file.
void add_bytes_and_entries(VectorFiles& out) {
    auto params = with_checkpoints(1);
    params.block_bytes_max = 262'144;
    params.block_entries_max = 256;
    auto net = led_by_founder(params);
    constexpr std::size_t kLine = 1'021;
    constexpr std::size_t kBytesLeft = 262'144 - 255 * kLine;
    std::vector<std::string> entries;
    for (std::int64_t seq = 2; seq <= 256; ++seq) entries.push_back(padded_note(net, seq, kLine));
    net.follow(entries);

    const auto last = padded_note(net, 257, kBytesLeft);
    const auto larger = padded_note(net, 257, kBytesLeft + 1);
    add_next_block(out, "a second with one byte too many", "3.24", net, net.follow_up(), {larger});
    const std::vector two{padded_note(net, 257, 800), padded_note(net, 258, 800)};
    add_next_block(out, "a second with one transaction too many", "3.24", net, net.follow_up(),
                   two);
    add_next_block(out, "a full block shares the limits of its second", "3.24", net,
                   {.miner = "alice", .after = 0}, two);
    add_next_block(out, "the next second has new limits", kValid, net, kNextSecond,
                   {larger, two[1]});

    net.follow({net.vote("founder", 3), last, net.vote("founder", 4)});
    const auto usage = ledger::read_usage(net.tip()->state, {net.time()});
    out.require(usage.bytes == params.block_bytes_max &&
                    usage.entries == params.block_entries_max && larger.size() == last.size() + 1,
                "the second is at both limits");
    add_next_block(out, "votes do not count in a second that is at its limits", kValid, net,
                   net.follow_up(), {net.vote("founder", 5)});
}

/// Each call of `burn` fails, and uses 650,000 gas.
void add_gas_per_second(VectorFiles& out) {
    const auto burn = Json::object({{"action", "burn"}});
    const auto with_gas = [&](std::int64_t block_gas_max) {
        ledger::Params params;
        params.tx_gas_max = 650'000;
        params.block_gas_max = block_gas_max;
        auto net = led_by_founder(params);
        net.follow({net.tx("founder", {register_function(endless_function(650'000))})});
        net.add(net.block({net.tx("founder", {burn})}, kNextSecond));
        net.follow();  // a block without transactions keeps the record
        return net;
    };
    const auto exact = with_gas(1'300'000);
    add_next_block(out, "a second that uses block_gas_max", kValid, exact, exact.follow_up(),
                   {exact.try_tx("founder", {burn})});
    auto net = with_gas(1'299'999);
    const auto first = net.tx("founder", {burn});
    add_next_block(out, "a second with too much gas", "3.24", net, net.follow_up(), {first});
    add_next_block(out, "order: the gas of a block before that of its second", "3.15", net,
                   kNextSecond, {first, net.try_tx("founder", {burn})});
}

}  // namespace

void add_second_limits(VectorFiles& out) {
    add_bytes_and_entries(out);
    add_gas_per_second(out);
}

}  // namespace vectors
