// SPDX-License-Identifier: Apache-2.0
// Runs the code that `keep history`, reasons and sign-offs generate.
#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"
#include "workbench/fuzz.hpp"
#include "workbench/source_fixture.hpp"
#include "workbench/testing.hpp"

namespace workbench {

namespace {

using base::Json;
using base::loose::part_or_null;
using testing::ElementsAre;
using testing::HasSubstr;

/// The tests of the source and random calls must pass.  Returns the erasures of the tests.
std::vector<std::string> run_audited(const std::string& declarations) {
    std::vector<std::string> erasures;
    for (const auto& test : run_tests(run_contract_source(declarations)))
        for (const auto& call : test.calls)
            for (const auto& [record, owner, members] : call.report.result.erasures)
                erasures.push_back(fmt::format("{}/{} of {}: {}", record.collection, record.key,
                                               owner, fmt::join(members, " ")));
    return erasures;
}

std::string find_audit_error(const std::string& declarations, int generation = lang::kGeneration) {
    const auto contract = lang::compile("contract c; action a() {}" + declarations, generation);
    return contract ? "none" : contract.error()[0].message + " | " + contract.error()[0].hint;
}

constexpr const char* kSignedLots = R"(
collection lots owned {
    key id: int; size: int; note?: private(owner) string(1..9); shipped: bool initial false;
    check !shipped || exists(released), "a shipped lot needs its release";
    create, update, delete, erase by clerk;
    sign checked "Checked" by reviewer, not author;
    sign released "Released" by head, deputy, locks if exists(checked);
}
action ship(lot: ref lots) { lots[lot].shipped = true; }
action grow(lot: ref lots) { lots[lot].size = lots[lot].size % 9 + 1; }
action give(lot: ref lots, to: string) { lots[lot].owner = to; }
action copy(from: ref lots, id: int) { lots[text(id)] = lots[from] with { id }; }
view "Unchecked" = lots where !exists(checked);
)";

/// Begins a test in which Ann has written the lot 1.
std::string test_signed_lot(const std::string& steps) {
    return kSignedLots + std::string{R"(test "t" {
    create_lot({ id: 1, size: 1, note: "n" }) by "ann" of "alpha" as clerk;)"} +
           steps + '}';
}

}  // namespace

TEST(KeptHistory, an_erasure_names_present_former_and_removed_members_also_of_a_deleted_record) {
    EXPECT_THAT(run_audited(R"(
collection lots owned, keep history 10 years {
    key id: int; buyer: private(owner) string(1..9) was client, patron; note?: private(owner) int;
    removed fax;
    create, update, delete by clerk; erase by officer;
}
test "erase" {
    create_lot({ id: 1, buyer: "B", note: 7 }) by "ann" of "alpha" as clerk;
    update_lot({ id: 1, note: none }, 1) by "ann" of "alpha" as clerk;
    erase_lot(1, ["buyer", "fax"], "Asked") by "oli" of "alpha" as officer;
    expect lots["1"].buyer == none && lots["1"].revision == 3;
    delete_lot(1) by "ann" of "alpha" as clerk;
    erase_lot(1, ["note"]) by "ben" of "beta" as officer
        fails "this lot belongs to another organisation";
    create_lot({ id: 1, buyer: "C" }) by "ben" of "beta" as clerk
        fails "this lot belongs to another organisation";
    erase_lot(2, ["note"]) by "oli" of "alpha" as officer fails "there is no lot 2";
    erase_lot(1, ["note"]) by "oli" of "alpha" as officer;
    expect !exists(lots["1"]);
    create_lot({ id: 1, buyer: "C" }) by "ann" of "alpha" as clerk;
    expect lots["1"].revision == 4;
})"),
                ElementsAre("lots/1 of alpha: buyer fax client patron", "lots/1 of alpha: note"));
}

TEST(KeptHistory, an_erasure_reaches_the_predecessors_of_a_column) {
    const auto earlier = base::parse_json(R"({"collections":{"lots":{
        "members":["mobile"],"was":{"mobile":["phone"]}}}})");
    const auto contract =
        lang::compile(R"(contract c version 2;
collection lots keep history {
    key id: int; hall?: private int; room?: private int was place replaced by hall;
    removed mobile, phone; erase by clerk;
}
test "erase" {
    given lots["1"] = { id: 1, room: 7 };
    erase_lot(1, ["hall", "mobile"]) by "ann" as clerk;
    expect lots["1"].room == none;
})",
                      4, lang::OperandOrder::right_first, lang::read_lineage(*earlier));
    const auto tests = run_tests(contract.value());
    EXPECT_FALSE(tests.at(0).failure);
    EXPECT_THAT(tests.at(0).calls.at(0).report.result.erasures.at(0).members,
                ElementsAre("hall", "mobile", "room", "place", "phone"));
}

TEST(KeptHistory, an_erasure_for_any_owner_names_the_owner_and_keeps_its_condition) {
    EXPECT_THAT(run_audited(R"(
collection lots owned, keep history {
    key id: int; buyer: private string(1..9);
    create, delete by clerk; erase by officer for any owner if has_role("sworn"), "not sworn";
}
test "erase" {
    create_lot({ id: 1, buyer: "B" }) by "ann" of "alpha" as clerk;
    erase_lot(1, ["buyer"]) by "oli" of "beta" as officer, sworn;
    delete_lot(1) by "ann" of "alpha" as clerk;
    erase_lot(1, ["buyer"]) by "oli" as officer fails "not sworn";
    erase_lot(1, ["buyer"]) by "oli" as officer, sworn;
})"),
                ElementsAre("lots/1 of alpha: buyer", "lots/1 of alpha: buyer"));
}

TEST(KeptHistory, more_names_than_a_schema_can_list_stay_erasable) {
    std::string removed = "old0";
    for (int i = 1; i < 70; ++i) removed += fmt::format(", old{}", i);
    EXPECT_THAT(run_audited("collection lots keep history { key id: int; removed " + removed +
                            R"(; create, erase by clerk; }
test "erase" {
    create_lot({ id: 1 }) by "ann" as clerk;
    erase_lot(1, ["id"]) by "ann" as clerk fails "only private and removed members can be erased";
    erase_lot(1, ["old69"]) by "ann" as clerk;
})"),
                ElementsAre("lots/1 of : old69"));
}

TEST(KeptHistory, a_key_cannot_stand_in_for_the_caller) {
    run_audited(R"(
collection lots owned, keep history {
    key organisation: string(1..9); key time: int; note: private int;
    create, delete, erase by clerk; sign seen "Seen" by clerk;
}
test "keys" {
    create_lot({ organisation: "alpha", time: 0, note: 1 }) by "ann" of "alpha" as clerk;
    sign_lot_seen("alpha", 0, 1) by "ben" of "beta" as clerk
        fails "this lot belongs to another organisation";
    sign_lot_seen("alpha", 0, 1) by "ann" of "alpha" as clerk;
    expect lots["alpha", 0].seen.at == "2023-11-14T22:13:20Z";
    delete_lot("alpha", 0) by "ann" of "alpha" as clerk;
    erase_lot("alpha", 0, ["note"]) by "ben" of "beta" as clerk
        fails "this lot belongs to another organisation";
})");
}

TEST(Reasons, are_optional_unless_declared_and_private_where_records_are) {
    const std::string declarations = R"(
collection lots owned {
    key id: int; buyer: private(owner) string(1..9); reason?: string;
    create, update by clerk with reason; delete by auditor for any owner; erase by clerk;
}
collection tags { key id: int; create; update; delete with reason; }
collection causes { key reason: int; create, delete; }
action close(id: int, reason?: string(1..200)) {}
test "reasons" {
    create_lot({ id: 1, buyer: "B" }) by "ann" of "alpha" as clerk;
    update_lot({ id: 1 }, 1, none) by "ann" of "alpha" as clerk fails "a reason is required";
    update_lot({ id: 1, reason: "Sold" }, 1, "Typo") by "ann" of "alpha" as clerk;
    create_tag({ id: 1 }) by "ann";
    update_tag({ id: 1 }, 1) by "ann";
    update_tag({ id: 1 }, 2, "Typo") by "ann";
    delete_tag(1, "Unused") by "ann";
    close(1) by "ann";
    close(1, "Done") by "ann";
})";
    run_audited(declarations);
    const auto contract = compile_contract_source(declarations);
    std::vector<std::string> found;
    for (const auto& action : contract.actions) {
        const auto& said = part_or_null(contract.description, {"actions", action.name, "reason"});
        if (said.is_null()) continue;
        const auto& schema = part_or_null(action.params, {"properties", "reason"});
        const auto required = base::loose::list_texts(action.params, "required");
        EXPECT_EQ(said == Json{"required"}, std::ranges::count(required, "reason") == 1);
        found.push_back(fmt::format("{} {} {}{}", action.name, *said.string(),
                                    contract::plain_schema(schema) ? "private" : "public",
                                    contract::has_readers_argument(action.params) ? " own" : ""));
    }
    EXPECT_THAT(found, ElementsAre("update_lot required private own", "delete_lot optional public",
                                   "erase_lot optional public", "update_tag optional public",
                                   "delete_tag required public", "close optional public"));
    EXPECT_EQ(part_or_null(lang::contract_payload(contract, "", {}), {"powerful_roles"}),
              Json{Json::Array(1, Json{"auditor"})});
}

TEST(Reasons, the_compiler_warns_of_one_that_the_trail_could_lack) {
    for (const std::string type : {"string", "string(1..1_001)", "int"})
        EXPECT_EQ(compile_contract_source("action a(reason: " + type + ") {}").warnings.size(), 1U);
    for (const std::string type : {"text(1..1_000)", "private text", R"(string("a", "b"))"})
        EXPECT_EQ(compile_contract_source("action a(reason: " + type + ") {}").warnings.size(), 0U);
}

TEST(SignOffs, store_who_has_signed_which_revision_and_end_with_a_change) {
    run_audited(test_signed_lot(R"(
    sign_lot_checked(1, 0) by "rita" of "alpha" as reviewer
        fails "lot 1 has changed since revision 0";
    sign_lot_checked(1, 1) by "ben" of "beta" as reviewer
        fails "this lot belongs to another organisation";
    sign_lot_released(1, 1) by "hal" of "alpha" as head
        fails "this lot can only be signed if `exists(checked)`";
    at 2027-03-01;
    sign_lot_checked(1, 1) by "rita" of "alpha" as reviewer;
    expect lots["1"].checked == { at: "2027-03-01T00:00:00Z", by: wallet("rita"),
                                  meaning: "Checked" };
    sign_lot_checked(1, 2) by "rob" of "alpha" as reviewer
        fails "this lot has the sign-off checked already";
    update_lot({ id: 1, size: 1 }, 2) by "ann" of "alpha" as clerk;
    give("1", "beta") by "ann" of "alpha";
    expect exists(lots["1"].checked);
    copy("1", 2) by "ben" of "beta";
    expect !exists(lots["2"].checked);
    grow("1") by "ben" of "beta";
    expect !exists(lots["1"].checked);
    sign_lot_checked(1, 5) by "bea" of "beta" as reviewer;
    update_lot({ id: 1, size: 2, note: "m" }, 6) by "ben" of "beta" as clerk;
    expect !exists(lots["1"].checked);)"));
}

TEST(SignOffs, lock_a_record_against_all_but_an_erasure) {
    run_audited(test_signed_lot(R"(
    sign_lot_checked(1, 1) by "rita" of "alpha" as reviewer;
    sign_lot_released(1, 2) by "dan" of "alpha" as deputy;
    grow("1") by "ann" of "alpha"
        fails "this lot is locked until its sign-off released is withdrawn";
    delete_lot(1) by "ann" of "alpha" as clerk
        fails "this lot is locked until its sign-off released is withdrawn";
    unsign_lot_released(1, 3, none) by "hal" of "alpha" as head fails "a reason is required";
    unsign_lot_released(1, 3, "Early") by "hal" of "alpha" as head;
    unsign_lot_released(1, 4, "Early") by "hal" of "alpha" as head
        fails "this lot has no sign-off released";
    sign_lot_released(1, 4) by "hal" of "alpha" as head;
    ship("1") by "ann" of "alpha";
    unsign_lot_released(1, 6, "Late") by "hal" of "alpha" as head
        fails "a shipped lot needs its release";
    erase_lot(1, ["note"]) by "ann" of "alpha" as clerk;
    expect !exists(lots["1"].checked) && !exists(lots["1"].released);)"));
}

TEST(SignOffs, refuse_the_authors_also_after_an_earlier_one_and_a_deletion) {
    run_audited(test_signed_lot(R"(
    grow("1") by "amy" of "alpha";
    sign_lot_checked(1, 2) by "ann" of "alpha" as reviewer
        fails "an author of this lot cannot sign it";
    sign_lot_checked(1, 2) by "rita" of "alpha" as reviewer;
    unsign_lot_checked(1, 3, "Wrong") by "rita" of "alpha" as reviewer;
    sign_lot_checked(1, 4) by "amy" of "alpha" as reviewer
        fails "an author of this lot cannot sign it";
    grow("1") by "rita" of "alpha";
    sign_lot_checked(1, 5) by "rita" of "alpha" as reviewer
        fails "an author of this lot cannot sign it";
    sign_lot_checked(1, 5) by "ann" of "alpha" as reviewer
        fails "an author of this lot cannot sign it";
    sign_lot_checked(1, 5) by "rob" of "alpha" as reviewer;
    erase_lot(1, ["note"]) by "oli" of "alpha" as clerk;
    sign_lot_checked(1, 7) by "oli" of "alpha" as reviewer;
    erase_lot(1, ["note"]) by "oli" of "alpha" as clerk;
    expect exists(lots["1"].checked);
    delete_lot(1) by "bob" of "alpha" as clerk;
    create_lot({ id: 1, size: 1 }) by "bob" of "alpha" as clerk;
    sign_lot_checked(1, 10) by "ann" of "alpha" as reviewer
        fails "an author of this lot cannot sign it";)"));
}

TEST(SignOffs, remember_more_than_16_authors) {
    std::string steps;
    for (int i = 1; i <= 16; ++i) steps += fmt::format(R"(grow("1") by "w{}" of "alpha";)", i);
    run_audited(test_signed_lot(steps + R"(
    sign_lot_checked(1, 17) by "w1" of "alpha" as reviewer
        fails "an author of this lot cannot sign it";
    sign_lot_checked(1, 17) by "ann" of "alpha" as reviewer
        fails "an author of this lot cannot sign it";)"));
}

TEST(SignOffs, are_described) {
    const auto contract = compile_contract_source(kSignedLots);
    EXPECT_EQ(
        base::write_json(part_or_null(contract.collections, {"lots", "signs"})),
        R"([{"meaning":"Checked","name":"checked","not_author":true,"roles":["reviewer"]},)"
        R"({"locks":true,"meaning":"Released","name":"released","roles":["head","deputy"]}])");
    EXPECT_EQ(
        base::write_json(part_or_null(contract.description, {"actions", "unsign_lot_checked"})),
        R"({"collection":"lots","reason":"required","sign":"checked","verb":"unsign"})");
}

TEST(Handovers, need_an_organisation_that_exists) {
    for (const std::string write :
         {"lots[lot].owner = to;", "lots[lot] = lots[lot] with { owner: to };"})
        run_audited(R"(
collection lots owned { key id: int; create; }
action give(lot: ref lots, to: string) {)" +
                    write + R"(}
test "give" {
    create_lot({ id: 1 }) by "ann" of "alpha";
    for (to in ["unknown", "", "No name"]) {
        give("1", to) by "ann" of "alpha"
            fails "the new owner is not an organisation, or is suspended";
    }
    give("1", "alpha") by "ann" of "alpha";
    give("1", "beta") by "ann" of "alpha";
    expect lots["1"].owner == "beta";
})");
}

TEST(AuditDeclarations, name_their_mistakes) {
    const std::string lots = R"(collection lots { key id: int; sign seen "Seen" by clerk; })";
    for (const auto& [source, error] : std::vector<std::pair<std::string, std::string>>{
             {"collection l keep history { key id: int; a: private int; delete by clerk; }",
              "nobody may erase them | say who may"},
             {"collection l keep history { key id: int; a: private int; erase by c if id > 0; }",
              "cannot name a member"},
             {"collection l keep history 101 years { key id: int; }", "1 to 100 years"},
             {"collection l keep history 3 { key id: int; }", "`years` is missing"},
             {"collection l keep history: int;", "only a collection that declares"},
             {"collection l foreign, keep history { key id: int; }", "only the contract that owns"},
             {"collection l { key id: int; create with reason; }", "`create` takes no reason"},
             {"collection l { key reason: int; delete with reason; }", "a key has the name"},
             {R"(collection l { key id: int; sign s "" by c; })", "1 to 100 characters"},
             {R"(collection l { key id: int; sign s "S"; })", "`by` is missing"},
             {R"(collection l { key id: int; sign s "S" by locks; })", "needs a role"},
             {R"(collection l { key id: int; sign id "S" by c; })", "declared twice"},
             {R"(collection l { a: int; sign s "S" by c; })", "need a key"},
             {R"(collection l owned { key id: int; sign s "S" by admin for any owner; })",
              "one admin alone"},
             {lots + R"(action b() { lots["1"].seen = lots["2"].seen; })", "is a sign-off"},
             {lots + R"(action b() { lots["1"].seen.by = caller; })", "is a sign-off"},
             {lots + R"(action b() { let l = lots["1"]; delete l.seen; })", "is a sign-off"},
             {lots + R"(action b() { lots["1"] = { id: 1, seen: lots["2"].seen }; })",
              "is a sign-off"},
             {lots + R"(action b() { __store_lots("1", lots["2"]); })", "unknown function"},
             {R"(action b() { __erase("a", "b", {}); })", "unknown function"}})
        EXPECT_THAT(find_audit_error(source), HasSubstr(error)) << source;
}

TEST(AuditDeclarations, name_the_switch_in_an_older_network) {
    for (const char* source :
         {"collection l keep history { key id: int; }", "action b(reason?: string(1..9)) {}",
          "collection l { key id: int; delete with reason; }",
          R"(collection l { key id: int; sign s "S" by c; })", "collection l { key id: number; }",
          "collection l { key id: int; n = id + 1; create; }", "collection l { at: time; }",
          "collection l { by: wallet; }", "collection l { a?: int replaced by b; b?: int; }",
          R"(action b() { emit("t", now); })", R"(action b() { emit("t", today + 1 month); })",
          R"(collection l { n: int; } view "V" attention = l;)", "action b() with own key {}",
          "collection l { key id: int; create with own key; }",
          R"(collection l { n: int; } view "V" = l group n;)",
          R"(collection l { n: int; } view "V" = l show n;)"}) {
        EXPECT_EQ(find_audit_error(source), "none");
        EXPECT_THAT(find_audit_error(source, lang::choose_generation(2)),
                    HasSubstr("network params --protocol-version 3"));
    }
}

}  // namespace workbench
