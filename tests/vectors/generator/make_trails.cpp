// SPDX-License-Identifier: Apache-2.0
// Trails.  The roots of a block depend on each byte of each entry, so a client that accepts these
// chains makes the same labels and bodies.  The numbers of entries are written by hand.
#include <functional>
#include <utility>

#include "approvals.hpp"
#include "contract/moves_fixture.hpp"
#include "contract_parts.hpp"
#include "functions.hpp"
#include "ledger/trails/head.hpp"
#include "organisations.hpp"

namespace vectors {

using namespace contract;

namespace {

constexpr const char* kText = R"({"type":"string"})";

/// Returns a function with the optional arguments `key`, `value` and `reason`.
Json function_with(const char* name, const Moves& moves, const std::string& reason = kText) {
    return with_member(
        function_of(name, make_function(moves).image), "params",
        json(R"({"type":"object","additionalProperties":false,"properties":{)"
             R"("key":{"type":"string"},"value":{"type":"object","additionalProperties":false,)"
             R"("properties":{"members":{"type":"array","items":{"type":"string"}},)"
             R"("n":{"type":"integer"},"owner":{"type":"string"}}},"reason":)" +
             reason + "}}"));
}

/// Gives the arguments `key` and `value` to a port, for the collection `notes`.
Moves pass_to(Port port) {
    return {{ARGS, X}, {"key", FIELD}, {R, Y}, {"value", FIELD}, {"notes", X}, {R, port}};
}

Json call_with(const char* name, const char* key, const char* value) {
    return Json::object({{"action", name}, {"key", key}, {"value", json(value)}});
}
Json put_of(const char* key, const char* value = "{}") { return call_with("put", key, value); }
Json drop(const char* key) { return call_with("drop", key, "{}"); }
Json erase_of(const char* key, const char* value = R"({"members":["n"],"owner":"alpha"})") {
    return call_with("erase", key, value);
}
Json because(const Json& action, Json reason) {
    return with_member(action, "reason", std::move(reason));
}

/// `fill` writes values that are no objects, with keys whose order differs in UTF-16.
std::vector<Json> register_writers() {
    Moves fill{{"things", X}};
    for (const auto& [key, value] : {std::pair{"\xF0\x9F\x98\x80", "null"},
                                     {"\xEF\xBD\x9E", R"(["owner"])"},
                                     {"z", R"({"owner":5})"},
                                     {"Z", R"("\u0001\"")"}})
        fill = fill + Moves{{key, Y}, {json(value), PUT}};
    const std::string digests =
        R"({"type":"array","items":{"type":"object","additionalProperties":false,)"
        R"("properties":{"...":{"type":"string"},"more":{"type":"integer"}}}})";
    return {register_function(function_with("put", pass_to(PUT))),
            register_function(function_with("seal", pass_to(PUT), digests)),
            register_function(function_with("count", pass_to(PUT), R"({"type":"integer"})")),
            register_function(
                function_with("drop", {{ARGS, X}, {"key", FIELD}, {"notes", X}, {R, DEL}})),
            register_function(function_with("fill", fill)),
            register_function(trapping_function())};
}

Json register_eraser() { return register_function(function_with("erase", pass_to(ERASE))); }

/// A count of 0 means that the trail has no head.
void expect_count(const BlockCases& cases, const char* trail, int count) {
    cases.expect(ledger::trail_key(trail), "count", count == 0 ? "null" : std::to_string(count));
}

/// Adds a block with one transaction, which adds `entries` to the trail `notes`.
void add_writes(const BlockCases& cases, const std::string& name, int entries,
                const std::vector<Json>& actions, const char* result = "") {
    const auto before = ledger::read_trail_head(cases.net().tip()->state, "notes").count;
    expect_count(cases.accept(name, {{"alice", actions, result}}), "notes",
                 static_cast<int>(before) + entries);
}

void add_entries(const BlockCases& cases) {
    const auto* same = R"({"n":1,"owner":"alpha"})";
    add_writes(cases, "a correction", 1, {put_of("a", R"({"n":2,"owner":"alpha"})")});
    add_writes(cases, "a hand-over", 1, {put_of("a", R"({"owner":"beta"})")});
    add_writes(cases, "an owner that is no name", 1, {put_of("a", R"({"owner":"Beta"})")});
    add_writes(cases, "a deletion", 1, {drop("a")});
    add_writes(cases, "keys out of order", 3, {put_of("c"), put_of("b"), drop("a")});
    add_writes(cases, "an unchanged write", 0, {put_of("a", same)});
    add_writes(cases, "a change that is undone", 0, {drop("a"), put_of("a", same)});
    add_writes(cases, "a record that is created and deleted", 0,
               {put_of("b"), drop("b"), drop("c")});
    add_writes(cases, "only actions that change the record are named", 1,
               {because(put_of("a", same), "1"), because(drop("a"), "2"), because(put_of("a"), "3"),
                because(put_of("a"), "4")});
    add_writes(cases, "a failed transaction", 0, {put_of("b"), erase_of("a"), action_of("trap")},
               "trap");
    add_writes(cases, "an erasure", 1, {because(erase_of("a"), "on request")});
    add_writes(cases, "erasures come last, in their order", 4,
               {erase_of("z", R"({"members":["n","","n"],"owner":""})"), erase_of("a"), drop("a"),
                erase_of("a")});
    const auto filled =
        cases.accept("values that are no objects", {{"alice", {action_of("fill")}}});
    expect_count(filled, "things", 4);
    const auto several = cases.accept("the last transaction of each trail has its head",
                                      {{"alice", {put_of("b"), action_of("fill")}},
                                       {"founder", {set_roles("alice", {"miner"})}},
                                       {"alice", {drop("b")}},
                                       {"alice", {drop("b")}},
                                       {"alice", {put_of("b"), action_of("trap")}, "trap"}});
    expect_count(several, "notes", 3);
    expect_count(several, "roles", 4);
}

void add_reasons(const BlockCases& cases) {
    std::string longest;
    for (int i = 0; i < 1'000; ++i) longest += "\xF0\x9F\x98\x80";
    add_writes(cases, "an empty reason", 1, {because(put_of("b"), "")});
    add_writes(cases, "a reason of 1,000 code points", 1, {because(put_of("b"), longest)});
    add_writes(cases, "a reason of 1,001 code points", 1,
               {because(put_of("b"), std::string(1'001, 'r'))});
    add_writes(cases, "a reason that is a number", 1, {because(call_with("count", "b", "{}"), 1)});
    const auto digest = R"({"...":")" + std::string(43, 'D') + '"';
    for (const auto& [name, items] : std::vector<std::pair<std::string, std::string>>{
             {"one digest", digest + '}'},
             {"no digest", ""},
             {"two digests", digest + "}," + digest + '}'},
             {"a digest with a further member", digest + R"(,"more":1})"},
             {"a digest of 42 bytes", R"({"...":")" + std::string(42, 'D') + "\"}"},
             {"43 bytes that are not base64url",
              R"({"...":"\u00eb)" + std::string(41, '!') + "\"}"}})
        add_writes(cases, "a reason with " + name, 1,
                   {because(call_with("seal", "b", "{}"), json('[' + items + ']'))});
}

void add_wrong_heads(VectorFiles& out, Network net) {
    const std::vector entries{net.tx("alice", {put_of("b")}), net.tx("alice", {put_of("c")})};
    const auto done =
        chain::execute(net.tip(), {net.time() + 5}, entries, chain::OnFault::stop, cache()).value();
    const auto head = ledger::read_trail_head(done.state, "notes");
    const auto add = [&](const std::string& name, Rule rule,
                         const std::function<void(chain::Header&)>& change) {
        add_refused_block(out, "trails: " + name, rule, net, net.block(entries, {.change = change}),
                          {net.height() + 1});
    };
    const auto with_heads = [&](const ledger::TrailHeads& first, const ledger::TrailHeads& second) {
        auto receipts = done.receipts;
        receipts.at(0).trails = first;
        receipts.at(1).trails = second;
        const auto root = chain::merkle_root(
            std::vector{ledger::receipt_line(receipts[0]), ledger::receipt_line(receipts[1])});
        return [root](chain::Header& header) { header.receipts_root = root; };
    };
    const auto with_record = [&](const ledger::TrailHead& other) {
        const auto root =
            done.state.with({{ledger::trail_key("notes"), base::write_json(other.to_json())}})
                .ledger_root();
        return [root](chain::Header& header) { header.ledger_root = root; };
    };
    const auto old = ledger::read_trail_head(net.tip()->state, "notes");
    add("no head in the receipts", "3.16", with_heads({}, {}));
    add("the head in the first receipt", "3.16", with_heads({{"notes", head}}, {}));
    add("an old head in the receipt", "3.16", with_heads({}, {{"notes", old}}));
    add("an old head in the state", "3.18", with_record(old));
    add("a head with another link", "3.18", with_record({head.count, old.link}));
    add("a head with another count", "3.18", with_record({head.count + 1, head.link}));
}

void add_protocol_records(const BlockCases& cases) {
    const auto installed = cases.accept(
        "of epochs, only contracts",
        {{"founder", install_contract("library", 1, {idle_function("lend", 1)}, R"({"b":{}})")}});
    expect_count(installed, "epochs", 1);
    const auto retire = action_of("contract.retire", R"({"name":"library"})");
    expect_count(installed.accept("the only admin proposes", {{"founder", {propose({retire})}}}),
                 "epochs", 2);
    expect_count(cases.accept("a new key", {{"alice", {set_key(cases.net(), "alice", "bob")}}}),
                 "wallets", 3);
}

void add_changes_of_admins(VectorFiles& out) {
    auto net = three_admins(3);
    const auto proposal = mine_action(
        net, "bob",
        propose({set_roles("carol", {"admin"}), set_roles("carol", {"admin"}),
                 set_roles("bob", {}, {"admin"}), set_roles("carol", {"miner"}, {"registrar"})}));
    const BlockCases cases{out, "trails of changes", net};
    expect_count(cases, "wallets", 4);
    const auto approved = cases.accept("an approval", {{"alice", {approve(proposal)}}});
    expect_count(approved, "wallets", 6);
    const auto replaced =
        cases.then({{"bob", {set_key(net, "bob", "dave")}}}).then({{"alice", {approve(proposal)}}});
    expect_count(replaced, "wallets", 5);
    replaced.accept("an approval that no longer counts", {{"founder", {approve(proposal)}}});
    expect_count(
        cases.then({}, 90 * kDay).accept("the proposer alone", {{"bob", {approve(proposal)}}}),
        "wallets", 6);
}

/// In version 2, alpha has got a manager from outside, beta has left, and a change is open.
void add_switch_to_trails(VectorFiles& out) {
    auto net = consortium(out).net();
    mine_action(net, "dave", action_of("organisation.leave"));
    net.mine({net.tx("founder", register_writers()), net.tx("founder", {appoint(net, "alice")})});
    net.mine({net.tx("bob", {put_of("a", R"({"owner":"alpha"})"), put_of("b"), action_of("fill")}),
              net.tx("bob", {drop("b")}),
              net.tx("founder", {set_params(json(R"({"protocol_version":3})")),
                                 set_roles("carol", {"admin"})})});
    const auto first = net.height() + 64;
    const auto proposal = mine_action(net, "founder", propose({appoint(net, "bob")}));
    const auto resumption =
        mine_action(net, "founder", propose({on_organisation("organisation.resume", "beta")}));
    const auto eraser = propose({register_eraser()});
    net.mine_to(first - 2);
    const BlockCases before{out, "switch to 3", net};
    before.refuse("list 3 in the last block of version 2", "5.12", "founder", {eraser});
    const auto last = before.accept("the last block of version 2", {{"bob", {put_of("c")}}});
    expect_count(last, "notes", 0);

    const auto seeded = last.accept("seeds in an empty block", {});
    seeded.expect(ledger::trails_beginning_key(), "height", std::to_string(first - 1));
    for (const auto& [trail, count] :
         {std::pair{"notes", 2}, {"things", 4}, {"epochs", 1}, {"wallets", 7}, {"roles", 7}})
        expect_count(seeded, trail, count);
    expect_count(seeded.accept("seeds are made once", {{"bob", {drop("a")}}}), "notes", 3);
    expect_count(last.accept("entries follow the seeds", {{"bob", {drop("a"), put_of("d")}}}),
                 "notes", 4);
    last.accept("list 3 in the first block of version 3", {{"founder", {eraser}}});
    last.accept("an appointee of version 2 stays in office", {{"alice", {set_manager("bob")}}});
    last.accept("an appointment that was proposed in version 2 waits",
                {{"carol", {approve(proposal)}}})
        .refuse("its appointee cannot act", "5.02", "bob", {set_manager("carol", false)});
    last.accept("an organisation that has left in version 2 needs no token",
                {{"carol", {approve(resumption)}}});
}

}  // namespace

void add_trails(VectorFiles& out) {
    Network net{{}, kStart, {}, 3};
    auto empty = net;
    empty.mine();
    add_valid_chain(out, "trails: block 1 has the seeds of block 0", empty);
    net.mine({net.tx("founder", register_writers()),
              net.tx("founder", {register_eraser(), net.admit("alice", {})})});
    net.mine({net.tx("alice", {put_of("a", R"({"n":1,"owner":"alpha"})")})});
    const BlockCases cases{out, "trails", net};
    add_entries(cases);
    add_reasons(cases);
    add_wrong_heads(out, net);
    add_protocol_records(cases);
    add_changes_of_admins(out);
    add_switch_to_trails(out);
}

}  // namespace vectors
