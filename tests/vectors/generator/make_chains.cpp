// SPDX-License-Identifier: Apache-2.0
// Valid chains.

#include "contracts.hpp"
#include "functions.hpp"
#include "network.hpp"

namespace vectors {

namespace {

/// Returns the payload of a function of the template university.
Json built_in_function(const std::string& name) {
    for (const auto& text : programs::contract_payloads()) {
        auto payload = json(text);
        if (*payload.find("name") != Json{name}) continue;
        payload.set("iat", 0);
        payload.set("version",
                    1);           // a change of another action in its file must not change vectors
        payload.erase("source");  // it is optional and long
        return payload;
    }
    throw std::runtime_error{"no function " + name};
}

Json call(const char* function, const char* member, const char* value) {
    return Json::object({{"action", function}, {member, json(value)}});
}

/// Returns the statuses in the receipts of the last block.
std::vector<int> statuses(const Network& net) {
    std::vector<int> numbers;
    for (const auto& receipt : net.tip()->receipts)
        numbers.push_back(static_cast<int>(receipt.status));
    return numbers;
}

void add_first_functions(VectorFiles& out) {
    Network net;
    std::vector<std::string> functions;
    for (const char* name : {"register_student", "add_course", "vote_proposal", "generate_nft"})
        functions.push_back(net.tx("founder", {register_function(built_in_function(name))}));
    net.mine(functions);
    // In block 2, wallet tokens can lack aud.
    net.mine(
        {net.tx("founder",
                {ledger::register_wallet_action(net.wallet_token("alice", false), {"miner"})}),
         net.tx("founder", {ledger::register_wallet_action(net.wallet_token("bob", false), {})})});
    net.mine(
        {net.tx("founder", {call("register_student", "student",
                                 R"({"department":"Computer Science","id":"S001","name":)"
                                 R"([{"...":"w0I8EKcdCtUPkGCNUrfwVp2xEgNjtoIDlOxc9-PlOhs"}]})")})},
        "alice");
    net.mine({net.tx("founder", {call("add_course", "course",
                                      R"({"department":"CS","id":"C001","name":"Caf\u00e9s"})")}),
              net.tx("alice", {call("vote_proposal", "proposal",
                                    R"({"description":"Funding","id":"P001"})")})});
    net.mine({net.tx("bob",
                     {call("vote_proposal", "proposal", R"({"description":"Funding","id":"P001"})"),
                      call("generate_nft", "nft",
                           R"({"id":"N1","metadata":{"artist":"A","creation_date":"2024",)"
                           R"("description":"D"},"name":"Rare"})")}),
              // The contract refuses a second vote of a wallet.
              net.tx("alice", {call("vote_proposal", "proposal",
                                    R"({"description":"Funding","id":"P001"})")})},
             "alice", 20);
    out.require(statuses(net) == std::vector{0, 1}, "a second vote is refused");
    net.mine();
    add_valid_chain(out, "four functions", net);
}

/// Uses all actions of the protocol for wallets, keys and functions.
void change_members(Network& net) {
    net.mine({net.tx("founder", {register_function(note_payload())}),
              net.tx("founder", {net.admit("alice", {"miner"}), net.admit("bob", {"registrar"})})});
    net.mine({net.tx("founder", {net.admit("carol", {})}),
              net.tx("founder", {set_roles("alice", {"witness"})}),
              net.tx("bob", {note("before")})});
    // A wallet replaces its key.  The old key can sign until the end of the block.
    net.mine({net.tx("bob", {set_key(net, "bob", "dave")}),
              net.tx("bob", {note("last with the old key")})});
    net.replace_key("bob", "dave");
    net.mine(
        {net.tx("dave", {note("new key")}), net.tx("founder", {set_key(net, "carol", "erin")})});
    net.replace_key("carol", "erin");
    const ledger::Checkpoint zero{{0}, net.id()};
    net.mine({net.tx("erin", {evidence(net.vote("alice", zero, net.checkpoint(4)),
                                       net.vote("alice", zero, {{4}, net.at(3).id()}))}),
              net.tx("founder", {register_function(note_payload(2, false))}),
              net.tx("dave", {note("by version 1")})},
             "alice");
    net.mine({net.tx("dave", {note("by version 2")}),
              net.tx("founder", {wallet_action("revoke_wallet", "bob"),
                                 Json::object({{"action", "retire_function"}, {"name", "note"}})}),
              net.tx("dave", {note("to the end of the block")})});
    net.mine({net.tx("founder", {wallet_action("restore_wallet", "bob")})});
    net.mine({net.tx("dave", {set_key(net, "bob", "frank")})});
    net.replace_key("dave", "frank");
}

void add_segments(VectorFiles& out) {
    ledger::Params params;
    params.checkpoint_interval = 2;
    params.segment_blocks_max = 2;
    Network net{params};
    net.mine_to(5);  // so that several segments are due at once
    for (int i = 0; i < 4; ++i) net.vote_on({"founder"});
    net.mine();
    out.require(net.tip()->segments.named >= 3, "three segments are named");
    add_valid_chain(out, "segments by blocks", net);
    params.segment_blocks_max = 1'000;
    params.segment_bytes_max = 5'000;
    Network cut{params};
    for (int i = 0; i < 5; ++i) cut.vote_on({"founder"});
    out.require(cut.tip()->segments.named >= 1, "a segment is named");
    add_valid_chain(out, "segments by bytes", cut);
    params.segment_blocks_max = 1;
    Network each{params};
    each.mine();
    add_valid_chain(out, "a segment with only block 0", each);
}

void add_receipts(VectorFiles& out) {
    Network net;
    net.mine({net.tx("founder",
                     {register_function(note_payload()), register_function(note_payload(1, true))}),
              net.tx("founder", {register_function(endless_function(5'000)),
                                 register_function(trapping_function())})});
    const auto bare = [](const char* name) { return Json::object({{"action", name}}); };
    const auto deny = [](const char* text) {
        return Json::object({{"action", "deny"}, {"text", text}});
    };
    net.mine({net.tx("founder", {note("a"), note("b")}),
              net.tx("founder", {note("dropped"), deny("no, Zo\xC3\xAB")}),
              net.tx("founder", {deny("")}), net.tx("founder", {note("c"), bare("burn")}),
              net.tx("founder", {bare("trap"), note("not reached")})});
    out.require(statuses(net) == std::vector{0, 1, 1, 2, 3}, "every status");
    net.mine({net.tx("founder", {bare("burn")}), net.tx("founder", {note("d")})});
    out.require(statuses(net) == std::vector{2, 0}, "out of gas, then applied");
    add_valid_chain(out, "receipts of every status", net);
}

/// Records with exactly `record_bytes_max`, and with one byte more.
void add_record_bytes(VectorFiles& out) {
    ledger::Params params;
    params.record_bytes_max = 1'024;
    Network net{params};
    auto function = note_payload();
    auto schema = *function.find("params");
    schema.set("properties", json(R"({"text":{"type":"string"}})"));
    function.set("params", schema);
    function.set("gas_max", 100'000);
    net.mine({net.tx("founder", {register_function(function)})});
    // The text of the record has two quotes, and `"` is escaped.
    const std::string text(1'020, 'a');
    net.mine({net.tx("founder", {note(text + '"')}), net.tx("founder", {note(text + "\"b")}),
              net.tx("founder", {note(text + "b\xC3\xAB")})});
    out.require(statuses(net) == std::vector{0, 3, 3}, "the longer records are refused");
    add_valid_chain(out, "records of record_bytes_max and one more", net);
}

void add_expired_tokens(VectorFiles& out) {
    Network net{{}, 1'420'070'400};  // the first of January 2015
    net.mine({net.tx("founder", {register_function(note_payload())})});
    net.mine({net.tx("founder", {net.admit("alice", {"miner"})})});
    net.mine({net.tx("alice", {note("long ago")})}, "alice");
    net.mine({}, "founder", 3 * 365 * kDay);
    net.mine({net.tx("alice", {note("three years later")})}, "alice");
    add_valid_chain(out, "tokens that have expired since", net);
}

void add_difficulty(VectorFiles& out) {
    ledger::Params params;
    params.difficulty_min = 200;
    params.half_life_seconds = 10;
    Network net{params};
    for (const std::int64_t after : {5, 1, 1, 40, 5, 4, 6, 3'600, 1, 30, 5})
        net.mine({}, "founder", after);
    add_valid_chain(out, "changing difficulty", net);

    params.difficulty_min = 1'000;
    params.half_life_seconds = 300;
    Network low{params};  // blocks 0 to 2 have 256, block 3 has 1,000
    for (const std::int64_t after : {1, 1, 1}) low.mine({}, "founder", after);
    const auto start = low;
    for (const std::int64_t after : {1, 2, 9, 1}) low.mine({}, "founder", after);
    add_valid_chain(out, "difficulty_min above the difficulty of block 0", low);
    add_refused_block(out, "block 3 repeats the difficulty of block 0", "3.07", start.back_to(2),
                      start.back_to(2).block({}, {.change = [](auto& h) { h.difficulty = 256; }}),
                      {3});
}

/// Returns a chain with new parameters and a witness that is lost.  The block after its end has
/// protocol version 2.
Network long_chain() {
    ledger::Params params;
    params.finality_timeout_blocks = 100;
    Network net{params};
    change_members(net);
    // The second change of the parameters applies sooner, and the first one together with it.
    net.mine({net.tx("founder", {set_roles("carol", {"witness"}),
                                 set_params(json(R"({"gap_max":20,"protocol_version":2})"), 70)}),
              net.tx("founder", {register_function(note_payload(7))})});
    net.mine({net.tx("erin", {note("by version 7")}),
              net.tx("founder", {set_params(json(R"({"interval_seconds":10,"protocol_version":1,)"
                                                 R"("tx_gas_max":700000})"))})});
    const auto from = net.height() + 64;
    for (int i = 0; i < 3; ++i) net.vote_on({"founder", "erin"});
    net.mine({net.tx("founder", {set_roles("carol", {}, {"witness"})})});
    // One of two voters is lost.  After `finality_timeout_blocks`, the other one decides alone.
    const auto lost = net.tip()->finality.final.value + 100;
    net.mine_to(from);
    const auto end = net.height() + 65;
    net.mine({net.tx("founder", {set_params(json(R"({"protocol_version":2})"))})});
    net.mine_to(lost - 1);
    for (int i = 0; i < 3; ++i)
        net.vote_on({"founder"});  // the first vote is for the last height before the timeout
    net.mine_to(end - 1);
    return net;
}

}  // namespace

void add_chains(VectorFiles& out) {
    add_valid_chain(out, "block 0 only", Network{});
    add_first_functions(out);
    const auto longest = long_chain();
    out.require(longest.at(72).params().tx_gas_max == 1'000'000 &&
                    longest.at(73).params().tx_gas_max == 700'000 &&
                    longest.at(73).params().gap_max == 20,
                "new parameters apply");
    const auto& end = longest.tip()->finality;
    out.require(longest.at(24).finality.voters.size() == 2 && end.voters.size() == 1 &&
                    end.restarts == 1 && end.final.value > 100,
                "the lost witness is removed, and blocks become final again");
    add_valid_chain(out, "wallets, parameters and a lost witness", longest);
    add_segments(out);
    add_receipts(out);
    add_expired_tokens(out);
    add_record_bytes(out);
    add_difficulty(out);
    add_chains_at_limits(out);
}

}  // namespace vectors
