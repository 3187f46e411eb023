// SPDX-License-Identifier: Apache-2.0
// Blocks that break a rule of chapter 3.
#include "chain/genesis.hpp"
#include "network.hpp"

namespace vectors {

using chain::Header;

namespace {

using Change = std::function<void(Header&)>;
using BlockOptions = Network::BlockOptions;

/// Changes a member of `network` in block 0.
Change network_with(const char* member, const Json& value) {
    return [=](Header& header) { header.network->set(member, value); };
}
/// Changes the version in block 0, and the state that follows from it.
Change with_version(std::int64_t version) {
    return [=](Header& header) {
        header = chain::genesis_header(
            {"vectors", "founder", key("founder"), {}, 256, {kStart}, {}, version});
    };
}
Change param(const char* name, const Json& value) {
    return [=](Header& header) {
        auto params = *header.network->find("params");
        if (value.is_null())
            params.erase(name);
        else
            params.set(name, value);
        header.network->set("params", params);
    };
}

/// Returns a sorted list of the founder's key and others.
Json many_witnesses(int count) {
    std::set<base::KeyId> keys{key("founder").id()};
    for (int i = 1; i < count; ++i) keys.insert({base::sha256(std::to_string(i))});
    Json::Array ids;
    for (const auto& id : keys) ids.emplace_back(base::text(id));
    return Json(std::move(ids));
}

void add_genesis(VectorFiles& out) {
    const Change none = [](Header&) {};
    struct Case {
        const char* name;
        Rule rule;
        Change change;
        BlockOptions options = {};
    };
    const auto founder = [](Json jwk, const char* name) {
        return network_with("founder", Json::object({{"jwk", std::move(jwk)}, {"name", name}}));
    };
    const auto jwk = jose::to_jwk(key("founder"));
    auto weak = jwk;
    weak.set("e", "Aw");
    const auto witnesses = [](const std::vector<std::string>& names) {
        Json::Array ids;
        for (const auto& name : names) ids.emplace_back(wallet_id(name));
        return network_with("witnesses", Json(std::move(ids)));
    };
    const auto unsorted = key("alice").id() < key("founder").id() ? witnesses({"founder", "alice"})
                                                                  : witnesses({"alice", "founder"});
    for (const auto& [name, rule, change, options] : std::vector<Case>{
             {"genesis: height 1", "3.02", [](Header& h) { h.height = {1}; }},
             {"genesis: no network", "3.03", [](Header& h) { h.network.reset(); }},
             {"genesis: an unknown member of network", "3.03", network_with("more", 1)},
             {"genesis: protocol version 5", "3.03", with_version(5)},
             {"genesis: protocol version 0", "3.03", with_version(0)},
             {"genesis: no name", "3.03", network_with("name", "")},
             {"genesis: a weak key", "2.07", founder(weak, "founder")},
             {"genesis: a key over key_bits_max",
              "2.07",
              founder(jose::to_jwk(key("heidi")), "heidi"),
              {.miner = "heidi"}},
             {"genesis: not signed by the founder", "3.03", none, {.miner = "alice"}},
             {"genesis: a parameter is missing", "3.03", param("gap_max", Json{})},
             {"genesis: gap_max 1,001", "3.03", param("gap_max", 1'001)},
             {"genesis: key_bits_max 2,049", "3.03", param("key_bits_max", 2'049)},
             {"genesis: block_gas_max below tx_gas_max", "3.03", param("block_gas_max", 999'999)},
             {"genesis: half life below the interval", "3.03", param("interval_seconds", 301)},
             {"genesis: finality timeout below ten checkpoint intervals", "3.03",
              [](Header& h) {
                  param("checkpoint_interval", 11)(h);
                  param("finality_timeout_blocks", 109)(h);
              }},
             {"genesis: no witnesses", "3.03", [](Header& h) { h.network->erase("witnesses"); }},
             {"genesis: the founder is not among the witnesses", "3.03", witnesses({"alice"})},
             {"genesis: witnesses not sorted", "3.03", unsorted},
             {"genesis: a witness twice", "3.03", witnesses({"founder", "founder"})},
             {"genesis: a witness in hex", "3.03",
              network_with("witnesses", Json::Array{base::hex(key("founder").id().hash)})},
             {"genesis: 65 witnesses", "3.03", network_with("witnesses", many_witnesses(65))},
             {"genesis: another work", "3.03", [](Header& h) { h.work += 1; }},
             {"genesis: a parent", "3.03", [](Header& h) { h.prev = {base::sha256("x")}; }},
             {"genesis: another state root", "3.03",
              [](Header& h) { h.state_root = base::sha256("x"); }},
             {"genesis: a segment", "3.03", [](Header& h) { h.segment = {base::sha256("x")}; }},
             {"genesis: no work", "3.08", none, {.work = false}},
             {"genesis: another key's signature", "3.11", none, {.signed_by = "alice"}}})
        add_refused_genesis(out, name, rule, change, options);
}

void add_wrong_headers(VectorFiles& out) {
    const Network net;
    struct Case {
        const char* name;
        Rule rule;
        Change change = {};
        BlockOptions options = {};
    };
    const auto other = base::sha256("x");
    for (const auto& c : std::vector<Case>{
             {"another parent", "3.05", [&](Header& h) { h.prev = {other}; }},
             {"a skipped height", "3.06", [](Header& h) { h.height = {2}; }},
             {"a height below the parent's", "3.06", [](Header& h) { h.height = {0}; }},
             {"a difficulty above", "3.07", [](Header& h) { h.difficulty = 257; }},
             {"a difficulty below", "3.07", [](Header& h) { h.difficulty = 255; }},
             {"the work of its parent", "3.22", [](Header& h) { h.work = 256; }},
             {"too much work", "3.22", [](Header& h) { h.work += 1; }},
             {"no work", "3.08", {}, {.work = false}},
             {"an unknown miner", "3.09", {}, {.miner = "alice"}},
             {"another key's signature", "3.11", {}, {.signed_by = "alice"}},
             {"the time of its parent", "3.12", {}, {.after = 0}},
             {"a time before its parent", "3.12", {}, {.after = -1}},
             {"another entries root", "3.14", [&](Header& h) { h.entries_root = other; }},
             {"another receipts root", "3.16", [&](Header& h) { h.receipts_root = other; }},
             {"another state root", "3.17", [&](Header& h) { h.state_root = other; }},
             {"another ledger root", "3.18", [&](Header& h) { h.ledger_root = other; }},
             {"another history root", "3.19", [&](Header& h) { h.history_root = other; }},
             {"a history root of an empty list", "3.19",
              [&](Header& h) { h.history_root = base::sha256(""); }},
             {"a segment where none is due", "3.21", [&](Header& h) { h.segment = {other}; }},
             {"order: height before difficulty", "3.06",
              [](Header& h) { h.height = {2}, h.difficulty = 1; }},
             {"order: difficulty before the sum of the work", "3.07",
              [](Header& h) { h.difficulty = 257; }},
             {"order: the sum of the work before the work hash",
              "3.22",
              [](Header& h) { h.work = 0; },
              {.work = false}},
             {"order: work before miner", "3.08", {}, {.miner = "alice", .work = false}},
             {"order: miner before time", "3.09", {}, {.miner = "alice", .after = 0}},
             {"order: signature before the time", "3.11", {}, {.after = 0, .signed_by = "alice"}},
             {"order: time before the roots",
              "3.12",
              [&](Header& h) { h.entries_root = other; },
              {.after = 0}},
             {"order: receipts before state", "3.16",
              [&](Header& h) { h.state_root = h.receipts_root = other; }},
             {"order: history before segment", "3.19",
              [&](Header& h) { h.history_root = other, h.segment = {other}; }}}) {
        auto options = c.options;
        options.change = c.change;
        add_refused_block(out, c.name, c.rule, net, net.block({}, options), {1});
    }
}

void add_shapes(VectorFiles& out) {
    Network net;
    const auto entry = net.try_tx("founder", {set_roles("founder", {})});
    const auto empty = net.block({});
    const auto two = net.block({entry});
    add_refused_block(out, "no newline at the end", "3.02", net, empty.substr(0, empty.size() - 1),
                      {1});
    add_refused_block(out, "an incomplete line", "3.02", net, empty.substr(0, 500), {1});
    add_refused_block(out, "an empty line", "3.02", net, empty + '\n', {2});
    add_refused_block(out, "an entry is missing", "3.02", net, two.substr(0, two.find('\n') + 1),
                      {1});
    add_refused_block(out, "an empty line for an entry", "3.02", net,
                      two.substr(0, two.find('\n') + 1) + '\n', {1});
    add_refused_block(out, "a line that is no token", "2.02", net, "block\n", {1});
    const auto counts = [](std::int64_t count) {
        return BlockOptions{.change = [=](Header& h) { h.entries_count = count; }};
    };
    add_refused_block(out, "16,385 entries", "3.01", net, net.block({}, counts(16'385)), {1});
    add_refused_block(out, "an entry that count does not include", "3.14", net,
                      net.block({entry}, counts(0)), {1});
    add_refused_block(out, "a line after the entries", "2.04", net, empty + entry + '\n', {2});
    // Another network of the same founder.
    const Network other{{}, kStart + 1};
    chain::Chain chain{net.tip()};
    out.expect("another block 0", "3.04",
               rule_of(chain.add(other.tip()->content, {kStart + 5}, cache())));
    out.add("chains.json", "another block 0", "3.04",
            Json::object({{"file", out.chain_file("another block 0", other.text())},
                          {"height", 0},
                          {"network", net.id().hex()}}));
}

void add_wrong_miners(VectorFiles& out) {
    Network net;
    net.mine({net.tx("founder", {net.admit("alice", {"miner"}), net.admit("bob", {"registrar"})})});
    add_refused_block(out, "a miner without the role", "3.09", net, net.block({}, {.miner = "bob"}),
                      {2});
    const auto revoke = net.tx("founder", {wallet_action("revoke_wallet", "alice")});
    net.mine({revoke}, "alice");
    add_refused_block(out, "a revoked miner", "3.09", net, net.block({}, {.miner = "alice"}), {3});
    // The time of block 1 does not change the difficulty of block 2.
    add_refused_block(out, "block 2 with another difficulty than block 0", "3.07", net.back_to(1),
                      net.back_to(1).block({}, {.change = [](Header& h) { h.difficulty = 255; }}),
                      {2});
}

void add_wrong_segments(VectorFiles& out) {
    ledger::Params params;
    params.checkpoint_interval = 1;
    params.segment_blocks_max = 1;
    Network net{params};
    const auto set = [](std::optional<base::TorrentId> id) {
        return BlockOptions{.change = [=](Header& h) { h.segment = id; }};
    };
    add_refused_block(out, "a due segment is not named", "3.21", net, net.block({}, set({})), {1});
    add_refused_block(out, "a due segment has another hash", "3.21", net,
                      net.block({}, set({{base::sha256("x")}})), {1});
    net.mine();
    net.mine({net.vote("founder", 1)});
    net.mine({net.vote("founder", 2)});
    const auto second = chain::find_segment(*net.tip(), 2);
    add_refused_block(out, "a segment is skipped", "3.21", net, net.block({}, set(second->id)),
                      {4});
    net.mine();
    add_refused_block(out, "a segment is named twice", "3.21", net,
                      net.block({}, set(net.tip()->header().segment)), {5});
}

}  // namespace

void add_refused_blocks(VectorFiles& out) {
    add_genesis(out);
    add_wrong_headers(out);
    add_shapes(out);
    add_wrong_miners(out);
    add_wrong_segments(out);
}

}  // namespace vectors
