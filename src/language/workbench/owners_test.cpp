// SPDX-License-Identifier: Apache-2.0
// Contracts about organisations, from their source to their results.
#include <gtest/gtest.h>

#include "contract/disclosure.hpp"
#include "workbench/testing.hpp"

namespace workbench {

namespace {

constexpr const char* kInstruments = R"(contract calibration version 3;
type Instrument { serial: string(1..20); customer: private(owner) string(1..60); }
// A measuring instrument.
collection instruments owned, shared: Instrument;
collection students foreign: { department: string; };

action put(id: string, instrument: Instrument) by clerk { store(id, instrument); }
function store(id: string, instrument: Instrument) { instruments[id + ""] = instrument; }
action rename(id: string, serial: string) { instruments[id].serial = serial; }
action remove(id: string) { delete instruments[id + ""]; }
action whose(id: string) { emit(organisation, instruments[id].owner); }
action reset(id: string) by assessor for any owner {
    instruments[id] = { serial: "reset", customer: none };
}
action hand_over(id: string, to: string) by assessor for any owner { instruments[id].owner = to; }

test "only its organisation changes a record" {
    put("A", { serial: "1", customer: "X" }) by "ann" of "alpha" as clerk;
    expect instruments["A"] == { serial: "1", customer: "X", owner: "alpha" };
    put("A", { serial: "2", customer: "Y" }) by "ben" of "beta" as clerk
        fails "this record belongs to another organisation";
    rename("A", "2") by "ben" of "beta" fails "this record belongs to another organisation";
    remove("A") by "ben" of "beta" fails "this record belongs to another organisation";
    remove("A") by "eve" fails "only the staff of an organisation can do this";
    whose("A") by "ben" of "beta";
    expect event "beta", "alpha";
    rename("A", "2") by "amy" of "alpha";
    expect instruments["A"].serial == "2";
    remove("A") by "amy" of "alpha";
    expect !exists(instruments["A"]);
}

test "an action for any owner keeps the owner unless it sets one" {
    put("A", { serial: "1", customer: "X" }) by "ann" of "alpha" as clerk;
    reset("A") by "otto" as assessor;
    expect instruments["A"] == { serial: "reset", customer: none, owner: "alpha" };
    reset("B") by "otto" as assessor fails "only the staff of an organisation can do this";
    reset("B") by "olga" of "office" as assessor;
    expect instruments["B"].owner == "office";
}

test "a record from before the organisations must be handed over" {
    given instruments["A"] = { serial: "1", customer: none };
    rename("A", "2") by "ann" of "alpha" fails "this record belongs to another organisation";
    hand_over("A", "alpha") by "otto" as assessor;
    rename("A", "2") by "ann" of "alpha";
}

test "a wallet without an organisation cannot submit restricted values" {
    put("A", { serial: "1", customer: "X" }) by "eve" as clerk
        fails "only the staff of an organisation can do this";
}
)";

std::string first_error(const std::string& source) {
    const auto contract = lang::compile(source);
    return contract ? "" : contract.error().front().message;
}

}  // namespace

TEST(Owners, the_compiler_protects_the_records_of_an_owned_collection) {
    const auto contract = lang::compile(kInstruments);
    ASSERT_TRUE(contract.has_value()) << first_error(kInstruments);
    const auto results = run_tests(*contract);
    EXPECT_EQ(results.size(), 4U);
    for (const auto& result : results)
        EXPECT_FALSE(result.failure.has_value())
            << result.name << ": " << result.failure.value_or(lang::Diagnostic{}).message;
}

TEST(Owners, the_token_describes_the_own_collections_and_which_calls_are_restricted) {
    const auto contract = lang::compile(kInstruments).value();
    const auto payload = lang::contract_payload(contract, kInstruments, {});
    EXPECT_EQ(*payload.find("version"), base::Json{3});
    ASSERT_EQ(payload.find("collections")->members()->size(), 1U);
    auto entry = *payload.find("collections")->find("instruments");
    EXPECT_NE(entry.find("schema")->find("properties")->find("owner"), nullptr);
    entry.erase("schema");
    EXPECT_EQ(base::write_json(entry),
              R"({"description":"A measuring instrument.","members":["serial","customer","owner"],)"
              R"("owned":true,"private":"owner","shared":true})");
    for (const auto& action : contract.actions)
        EXPECT_EQ(contract::has_readers_argument(action.params), action.name == "put");
}

TEST(Owners, the_compiler_refuses_what_could_mislead) {
    const std::vector<std::pair<std::string, std::string>> cases{
        {"collection c owned: {};", "only a contract can say who owns or reads a collection"},
        {"action a() { emit(organisation, 1); }", "only a contract knows `organisation`"},
        {"action a(p: private(owner) int) {}", "only a contract knows owners"},
        {"contract a; contract b;", "a file can declare only one contract"},
        {"contract Big;", "`Big` is not a valid name for a contract"},
        {"contract c; collection c owned: int;",
         "the values of an `owned` collection must be records"},
        {"contract c; collection c owned: { owner: int; };",
         "the member `owner` of an `owned` collection must be a string"},
        {"contract c; collection c: { a: private(owner) int; };",
         "`private(owner)` needs records that have an owner"},
        {"contract c; collection c owned: { a: private(owner) int; b: private int; };",
         "`c` has two kinds of private values"},
        {"contract c; action a(p: private(owner) int, q: private int) {}",
         "`a` takes two kinds of private values"},
        {"contract c; action a(p: private(owner) int) for any owner {}",
         "an action `for any owner` cannot take a `private(owner)` value"},
        {"contract c; collection c owned: { a: private(owner) int; };"
         "action a(p: private int) { c[\"k\"].a = p; }",
         "the assigned value must be private(owner) int, not private int"},
        {"contract c; collection c foreign: { a: int; }; action a() { c[\"k\"].a = 1; }",
         "`c` is `foreign`, so it cannot be changed"},
        {"contract c; action a(organisation: string) {}",
         "the name `organisation` is already in use"},
        {"action a(organisation: string, owned: int) { emit(organisation, owned); }", ""}};
    for (const auto& [source, message] : cases) EXPECT_EQ(first_error(source), message) << source;
}

}  // namespace workbench
