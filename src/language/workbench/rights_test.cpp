// SPDX-License-Identifier: Apache-2.0
// The rights that a source suggests are those that its code enforces.  Each contract here passes
// its test, and fails it with the code of the first generation.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "lang/registers/faults.hpp"
#include "workbench/testing.hpp"

namespace workbench {

namespace {

using testing::HasSubstr;
using testing::IsEmpty;

/// Returns the first error of the compiler or of a test, or an empty text.
std::string run_rights(const std::string& source, int generation = lang::kGeneration) {
    const auto contract = lang::compile("contract c version 1;" + source, generation);
    if (!contract) return contract.error().front().message;
    for (const auto& result : run_tests(*contract))
        if (result.failure) return result.name + ": " + result.failure->message;
    return {};
}

std::vector<std::string> list_rights_faults(const std::string& source, int generation) {
    std::vector<std::string> messages;
    for (auto& fault : lang::find_rights_faults("contract c version 1;" + source, generation))
        messages.push_back(std::move(fault.diagnostic.message));
    return messages;
}

void expect_corrected_code(const std::string& source, const std::string& fault) {
    EXPECT_EQ(run_rights(source), "");
    EXPECT_NE(run_rights(source, 1), "");
    EXPECT_THAT(list_rights_faults(source, 1), testing::Contains(HasSubstr(fault)));
    EXPECT_THAT(list_rights_faults(source, 2), IsEmpty());
}

void expect_new_error(const std::string& source, const std::string& error) {
    EXPECT_THAT(run_rights(source), HasSubstr(error));
    EXPECT_EQ(run_rights(source, 1), "");
    EXPECT_THAT(list_rights_faults(source, 1), testing::Contains(HasSubstr(error)));
}

}  // namespace

TEST(Rights, a_right_for_any_owner_needs_a_role_other_than_admin) {
    const std::string lots = "collection lots owned { key id: int; create by clerk;";
    expect_new_error(lots + "delete for any owner; }", "lets every wallet change");
    expect_new_error(lots + "delete by clerk, admin for any owner; }", "lets one admin alone");
    expect_new_error(lots + R"(} action clear() for any owner { delete lots["1"]; })",
                     "every wallet");
    EXPECT_EQ(run_rights(lots + "delete by auditor for any owner; }"), "");
}

TEST(Rights, a_member_cannot_hide_a_built_in_value_in_a_condition) {
    for (const std::string name : {"organisation", "caller"})
        expect_new_error("collection lots { key id: int; lab: string; " + name +
                             ": string; delete by clerk if lab == " + name + "; }",
                         '`' + name + "` is both a member of `lots` and a built-in value");
    expect_new_error("collection lots { key id: int; height: int; check height > 0; create; }",
                     "`height` is both");
    EXPECT_EQ(run_rights("collection lots { key id: int; height: int; create; }"), "");
}

TEST(Rights, the_implicit_erase_keeps_the_condition_about_the_caller_but_not_that_about_the_state) {
    expect_corrected_code(R"(
collection notes {
    key id: int; author: string initial caller; open: bool; body: private string(1..9);
    create; update, delete if open && author == caller;
}
test "erase" {
    create_note({ id: 1, open: false, body: "secret" }) by "ann";
    erase_note(1, ["body"]) by "ben" fails "this note can only be erased if `author == caller`";
    erase_note(1, ["body"]) by "ann";
})",
                          "ignores the condition about the caller");
}

TEST(Rights, the_compiler_asks_for_an_erase_that_would_be_open_to_all) {
    const std::string notes =
        "collection notes { key id: int; open: bool; body: private int; create;";
    EXPECT_EQ(run_rights(notes + "}"), "");
    EXPECT_THAT(list_rights_faults(notes + "}", 2), testing::ElementsAre(HasSubstr("could erase")));
    expect_new_error(notes + "delete if open; }", "every wallet could erase");
    EXPECT_EQ(run_rights(notes + "delete; }"), "");
    EXPECT_EQ(run_rights(notes + "erase by clerk; }"), "");
}

TEST(Rights, a_reference_can_demand_the_same_owner) {
    const auto make = [](const std::string& ref) {
        return "collection tools owned { key id: string(1..9); create, delete by clerk; }"
               "collection loans owned { key id: int; tools: [" +
               ref + " tools](0..3); create by clerk; }";
    };
    EXPECT_EQ(run_rights(make("ref(owner)") + R"(
action pass(id: int, to: string) by clerk { loans[text(id)].owner = to; }
action look(tool: ref(owner) tools) {}
test "owners" {
    create_tool({ id: "T" }) by "ann" of "alpha" as clerk;
    create_loan({ id: 1, tools: ["T"] }) by "ben" of "beta" as clerk
        fails "loans[\"1\"].tools refers to a record of another organisation";
    look("T") by "ben" of "beta" fails "this tool belongs to another organisation";
    create_loan({ id: 1, tools: ["T"] }) by "ann" of "alpha" as clerk;
    pass(1, "beta") by "ann" of "alpha" as clerk
        fails "loans[\"1\"].tools refers to a record of another organisation";
})"),
              "");
    const auto warnings = lang::compile("contract c version 1;" + make("ref")).value().warnings;
    ASSERT_EQ(warnings.size(), 1U);
    EXPECT_THAT(warnings[0].message, HasSubstr("`loans.tools` can refer to the record of another"));
    EXPECT_THAT(list_rights_faults(make("ref(any)"), 2), IsEmpty());
    EXPECT_EQ(run_rights("collection a { key id: int; b?: ref(owner) a; create; }"),
              "the records of `a` have no owner");
    EXPECT_EQ(run_rights("collection a owned { key id: int; } collection b { c: ref(owner) a; }"),
              "`ref(owner)` needs records that have an owner");
}

TEST(Rights, erase_reaches_private_values_in_lists_and_nested_members) {
    expect_corrected_code(R"(
collection people {
    key id: int;
    aliases: [private string(1..9)](1..3);
    home?: { town: string(1..9); street?: private string(1..9); };
    visits: [{ room: int; notes: [{ by: int; text: private string(1..9); }](0..2); }](1..3);
    create, delete by clerk;
}
test "erase" {
    create_people({ id: 1, aliases: ["a"], home: { town: "T", street: "S" },
                    visits: [{ room: 7, notes: [{ by: 2, text: "x" }] }] }) by "ann" as clerk;
    erase_people(1, ["aliases", "home", "visits"]) by "ann" as clerk;
    expect len(people["1"].aliases) == 0 && people["1"].home == { town: "T", street: none };
    expect people["1"].visits == [{ room: 7, notes: [{ by: 2, text: none }] }];
})",
                          "cannot be erased");
}

TEST(Rights, the_owner_can_erase_although_only_an_auditor_can_delete) {
    expect_corrected_code(R"(
collection lots owned {
    key id: int; buyer: private(owner) string(1..9);
    create by clerk; delete by auditor for any owner;
}
test "erase" {
    create_lot({ id: 1, buyer: "B" }) by "ann" of "alpha" as clerk;
    erase_lot(1, ["buyer"]) by "ben" of "beta" as clerk
        fails "this lot belongs to another organisation";
    erase_lot(1, ["buyer"]) by "ann" of "alpha" as clerk;
})",
                          "the owner of a lot cannot erase");
}

TEST(Rights, a_write_keeps_an_owner_that_the_source_sets) {
    for (const std::string body :
         {"lots[k] = lots[k] with { owner: organisation };",
          "let lot = lots[k]; lot.owner = organisation; lots[k] = lot;", "store(k, taken(k));"})
        expect_corrected_code(R"(
type Lot { size: int; owner?: string; }
collection lots owned: Lot;
action put(k: string, lot: Lot) { lots[k] = lot; }
action give(k: string, to: string) { lots[k] = lots[k] with { owner: to }; }
function taken(k: string): Lot { return lots[k] with { owner: organisation }; }
function store(k: string, lot: Lot) { lots[k] = lot; }
action take(k: string) by bailiff for any owner {)" +
                                  body + R"(}
test "handovers" {
    put("1", { size: 1, owner: "gamma" }) by "ann" of "alpha";
    expect lots["1"].owner == "alpha";
    take("1") by "ben" of "beta" as bailiff;
    expect lots["1"].owner == "beta";
    give("1", "alpha") by "ann" of "alpha" fails "this record belongs to another organisation";
    give("1", "gamma") by "ben" of "beta";
    expect lots["1"].owner == "gamma";
})",
                              "ignores the `owner`");
}

TEST(Rights, the_revisions_of_a_key_continue_after_a_deletion) {
    expect_corrected_code(R"(
collection lots owned { key id: int; size: int; create, update, delete by clerk; }
test "revisions" {
    create_lot({ id: 1, size: 1 }) by "ann" of "alpha" as clerk;
    delete_lot(1) by "ann" of "alpha" as clerk;
    create_lot({ id: 1, size: 2 }) by "ann" of "alpha" as clerk;
    create_lot({ id: 2, size: 2 }) by "ann" of "alpha" as clerk;
    expect lots["1"].revision == 2 && lots["2"].revision == 1;
    update_lot({ id: 1, size: 3 }, 1) by "ann" of "alpha" as clerk
        fails "lot 1 has changed since revision 1";
})",
                          "an outdated update");
}

TEST(Rights, the_description_names_the_generation) {
    const std::string source = "contract c version 1; action a() {}";
    for (const int generation : {1, 2, 3})
        EXPECT_EQ(lang::read_generation(lang::contract_payload(
                      lang::compile(source, generation).value(), source, {})),
                  generation);
}

}  // namespace workbench
