// SPDX-License-Identifier: Apache-2.0
// Runs the code that rights by column and steps generate.  Each call is one that a wallet could
// sign without any client.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <string>

#include "lang/registers/refusals.hpp"
#include "workbench/coverage.hpp"
#include "workbench/source_fixture.hpp"

namespace workbench {

namespace {

using base::Json;

constexpr const char* kDividedLicences = R"(
collection licences keep history {
    key id: int; name?: private string; born?: private date; scan?: private file;
    district?: string("North", "South"); fee: int(0..99) default 0; paid?: private bool;
    status: string("applied", "granted", "suspended") default "applied";
    doubled = fee * 2;
    create, delete by clerk, desk; erase by officer;
    update by clerk;
    update fee, paid by cashier;
    update name by desk;
    update name by north if district == "North";
    step status from "applied" to "granted" by officer label "Grant";
    step status from "applied", "granted" to "suspended" by officer, head with reason;
    step status from "suspended" to "granted" by head with own key if fee > 0, "pay first";
    create with any status by importer;
    sign checked "Checked" by head, not author;
    sign closed "Closed" by head, locks;
    read name by trainee;
}
)";

/// Runs the steps after the licence 1 was created.  Each refusal must have one of the `codes`.
void run_on_licence(const std::string& steps, const std::string& codes) {
    const auto contract = compile_contract_source(kDividedLicences + std::string{R"(test "t" {
    create_licence({ id: 1, name: "N", born: 1990-01-01 }) by "cleo" as clerk;)"} +
                                                  steps + '}');
    const auto test = run_tests(contract).at(0);
    ASSERT_FALSE(test.failure) << test.failure->position.line << ": " << test.failure->message
                               << "; " << test.failure->hint;
    std::string found;
    for (const auto& made : test.calls)
        if (const auto refusal = lang::recognise_refusal(made.report.refusal);
            refusal && !found.contains(refusal->code))
            found += (found.empty() ? "" : " ") + std::string{refusal->code};
    EXPECT_EQ(found, codes);
}

/// `#A` means a private value whose digest repeats this letter.
Json parse_with_digests(std::string text) {
    for (auto at = text.find('#'); at != std::string::npos; at = text.find('#'))
        text.replace(at, 2, R"([{"...":")" + std::string(43, text[at + 1]) + R"("}])");
    return base::parse_json(text).value();
}

CallReport update_raw_thing(const lang::Contract& contract, const std::string& stored,
                            const std::string& given, const std::string& role) {
    Records records;
    records.put({"things", "1"}, parse_with_digests(R"({"id":1,"revision":1,)" + stored + '}'));
    return call(make_function(find_action(contract, "update_thing")),
                parse_with_digests(R"({"action":"update_thing","revision":1,"record":{"id":1,)" +
                                   given + "}}"),
                {test_wallet_id("w"), {role}}, {}, records);
}

}  // namespace

TEST(ColumnRights, let_a_role_change_its_columns_and_leave_the_rest) {
    run_on_licence(R"(
    update_licence({ id: 1, fee: 7, paid: true }, 1) by "cas" as cashier;
    expect licences["1"].doubled == 14 && licences["1"].name == "N";
    update_licence({ id: 1, name: "N" }, 2) by "cas" as cashier
        fails "changing name needs the role clerk or desk or north";
    update_licence({ id: 1, born: none }, 2) by "cas" as cashier
        fails "changing born needs the role clerk";
    update_licence({ id: 1, name: "M" }, 2) by "nor" as north
        fails "this licence can only be updated if `district == \"North\"`";
    update_licence({ id: 1 }, 2) by "nor" as north
        fails "this licence can only be updated if `district == \"North\"`";
    update_licence({ id: 1, district: "North", name: "M" }, 2) by "nor" as north
        fails "changing district needs the role clerk";
    update_licence({ id: 1, name: "M", fee: 8 }, 2) by "all" as north, desk, cashier;
    update_licence({ id: 1, district: "North" }, 3) by "cleo" as clerk;
    update_licence({ id: 1, fee: 9 }, 4) by "cas" as cashier
        fails "changing district needs the role clerk";
    update_licence({ id: 1, district: "North", name: "O" }, 4) by "nor" as north;
    recompute_licence(1) by "cleo" as clerk;)",
                   "column_right");
}

TEST(Steps, are_the_only_way_to_change_their_column) {
    run_on_licence(R"(
    update_licence({ id: 1, status: "granted" }, 1) by "cleo" as clerk, cashier, importer
        fails "the step of status from \"applied\" to \"granted\" needs the role officer";
    update_licence({ id: 1, status: "granted", fee: 1 }, 1) by "oli" as officer
        fails "changing fee needs the role clerk or cashier";
    update_licence({ id: 1, status: "granted" }, 1) by "oli" as officer;
    update_licence({ id: 1, status: "applied" }, 2) by "oli" as officer
        fails "status has no step from \"granted\" to \"applied\"";
    update_licence({ id: 1, status: "suspended" }, 2) by "oli" as officer, clerk
        fails "a reason is required";
    update_licence({ id: 1, status: "suspended" }, 2, none) by "oli" as officer
        fails "a reason is required";
    update_licence({ id: 1, status: "suspended" }, 2, "Debts") by "oli" as officer;
    update_licence({ id: 1, status: "granted" }, 3) by "oli" as officer
        fails "the step of status from \"suspended\" to \"granted\" needs the role head";
    update_licence({ id: 1, status: "granted", fee: 1 }, 3) by "hed" as head, cashier
        fails "pay first";
    update_licence({ id: 1, fee: 1 }, 3) by "cas" as cashier with held key;
    update_licence({ id: 1, status: "granted" }, 4) by "hed" as head with held key fails )" +
                       base::quote_json(lang::kOwnKeyNeeded.pattern) + R"(;
    update_licence({ id: 1, status: "granted" }, 4) by "hed" as head;)",
                   "step_right column_right step_missing own_key");
}

TEST(Steps, obey_locks_and_remove_sign_offs) {
    run_on_licence(R"(
    sign_licence_checked(1, 1) by "hed" as head;
    update_licence({ id: 1, status: "granted" }, 2) by "oli" as officer;
    expect !exists(licences["1"].checked);
    sign_licence_checked(1, 3) by "oli" as head fails "an author of this licence cannot sign it";
    sign_licence_closed(1, 3) by "hed" as head;
    update_licence({ id: 1, status: "suspended" }, 4, "Debts") by "oli" as officer
        fails "this licence is locked until its sign-off closed is withdrawn";)",
                   "signer_is_author record_locked");
}

TEST(Steps, hold_against_creating_a_record_or_deleting_it_first) {
    run_on_licence(R"(
    create_licence({ id: 2, status: "granted" }) by "cleo" as clerk, officer
        fails "a new licence whose status is not \"applied\" needs the role importer";
    create_licence({ id: 2, status: "suspended" }) by "imp" as importer;
    delete_licence(2) by "cleo" as clerk;
    create_licence({ id: 2 }) by "cleo" as clerk
        fails "creating a deleted licence again needs the role importer";
    erase_licence(2, ["name"]) by "oli" as officer;
    create_licence({ id: 2, status: "suspended" }) by "imp" as importer;
    delete_licence(1) by "des" as desk;
    create_licence({ id: 1, fee: 5 }) by "des" as desk
        fails "creating a deleted licence again needs the role clerk or importer";
    create_licence({ id: 1, fee: 5 }) by "cleo" as clerk;)",
                   "state_right restore_right");
}

TEST(Steps, work_alone_in_an_owned_collection_with_public_reasons) {
    run_contract_source(R"(
collection things owned {
    key id: int(1..3); size?: int; state?: string("new", "done");
    create, delete by clerk;
    step state from "new" to "done" by clerk; step state from "done" to "new" by head with reason;
}
test "t" {
    create_thing({ id: 1, state: "done" }) by "a" of "alpha" as clerk
        fails "a new thing begins with state \"new\"";
    create_thing({ id: 1 }) by "a" of "alpha" as clerk;
    update_thing({ id: 1, state: "new", size: 1 }, 1) by "a" of "alpha" as clerk
        fails "no role may change size";
    update_thing({ id: 1, state: "done" }, 1) by "b" of "beta" as clerk
        fails "this thing belongs to another organisation";
    update_thing({ id: 1, state: "done" }, 1) by "a" of "alpha" as clerk;
    update_thing({ id: 1 }, 2) by "a" of "alpha" as clerk
        fails "state has no step from \"done\" to \"\"";
    update_thing({ id: 1, state: "new" }, 2, " ") by "a" of "alpha" as head
        fails "a reason is required";
    delete_thing(1) by "a" of "alpha" as clerk;
    create_thing({ id: 1 }) by "a" of "alpha" as clerk
        fails "no role may create this deleted thing again";
})");
}

TEST(ColumnRights, pass_random_calls) { run_contract_source(kDividedLicences); }

TEST(ColumnRights, have_conditions_that_count_in_the_coverage) {
    const auto contract =
        compile_contract_source(R"(collection things { key id: int; n: int; create;
    update n by p if n == 1;
    update n by q if n == 2, "not two"; }
test "t" {
    create_thing({ id: 1, n: 0 }) by "a";
    update_thing({ id: 1, n: 2 }, 1) by "a" as q fails "not two";
})");
    const auto untested = find_untested_rules(contract, measure(contract, run_tests(contract)));
    ASSERT_EQ(untested.size(), 1U);
    EXPECT_EQ(untested[0].line, 3);
}

TEST(ColumnRights, refuse_the_removal_of_a_file_in_another_column) {
    const auto contract = compile_contract_source(R"(collection things {
    key id: int; a?: private int; scan?: private file; update by clerk; update a by cashier; })");
    const std::string stored = R"("scan":{"secret":#A,"size":1})";
    EXPECT_EQ(update_raw_thing(contract, stored, R"("remove_files":["scan"])", "cashier").refusal,
              "changing scan needs the role clerk");
    EXPECT_EQ(
        update_raw_thing(contract, stored, R"("a":#A,"remove_files":["scan"])", "clerk").refusal,
        "a private value cannot move to a from another column");
}

TEST(ColumnRights, do_not_pass_on_to_erase_and_recompute) {
    const auto contract = compile_contract_source(R"(collection things {
    key id: int; a: private int; n: int; twice = n * 2;
    update a by cashier; update, delete by north if n == 1; update by clerk; create by desk; })");
    for (const char* action : {"erase_thing", "recompute_thing"})
        EXPECT_EQ(find_action(contract, action).roles, std::vector<std::string>{"clerk"});
}

TEST(ColumnRights, follow_renames_and_changes_of_type) {
    const auto contract = compile_contract_source(R"(collection things {
    key id: int; cost?: int was fee; room_2?: private int; room?: private string replaced by room_2;
    state_2?: string("a", "b"); state?: private string replaced by state_2;
    mode_2?: string("a", "b"); mode?: string("a", "b") replaced by mode_2;
    update by clerk; update fee, room by cashier;
    step state_2 from "a" to "b" by officer; step mode from "a" to "b" by officer; })");
    const auto refusal = [&](const char* stored, const char* given, const char* role) {
        return update_raw_thing(contract, stored, given, role).refusal;
    };
    EXPECT_EQ(refusal(R"("fee":1,"room":#A)", R"("cost":2,"room":[],"room_2":#B)", "cashier"), "");
    EXPECT_EQ(refusal(R"("fee":1)", R"("cost":1,"state_2":"b")", "officer"), "");
    EXPECT_EQ(refusal(R"("fee":1)", R"("cost":1,"state_2":"a")", "clerk"), "");
    EXPECT_EQ(refusal(R"("fee":1)", R"("state_2":"b")", "clerk"),
              R"(the step of state_2 from "a" to "b" needs the role officer)");
    EXPECT_EQ(refusal(R"("state":#A)", R"("state":[],"state_2":"b")", "clerk"), "");
    EXPECT_EQ(refusal(R"("state":#A)", R"("state_2":"b")", "officer"),
              "changing state_2 needs the role clerk");
    EXPECT_EQ(refusal(R"("mode":"b")", R"("mode_2":"b")", "clerk"), "");
    EXPECT_EQ(refusal(R"("mode":"b")", R"("mode_2":"a")", "clerk"),
              R"(mode_2 has no step from "" to "a")");
    EXPECT_EQ(refusal(R"("mode":"b")", R"("cost":1)", "clerk"),
              R"(mode_2 has no step from "" to "")");
}

TEST(ColumnRights, refuse_a_digest_from_another_column) {
    const auto contract = compile_contract_source(R"(collection things {
    key id: int; a: private int; b: private int was old_b; list: [private int](0..3);
    part: { inner: private int }; removed gone;
    update by clerk; read a by clerk; })");
    const auto refusal = [&](const char* given) {
        return update_raw_thing(contract,
                                R"("a":#A,"old_b":#B,"list":[#C,#D],"part":{"inner":#E},"gone":#F)",
                                given, "clerk")
            .refusal;
    };
    for (const char* given : {R"("a":#B,"b":#A)", R"("a":#B,"b":[])", R"("a":#D,"list":[#C])",
                              R"("a":#E,"part":{"inner":#G})", R"("a":#F)"})
        EXPECT_EQ(refusal(given), "a private value cannot move to a from another column") << given;
    EXPECT_EQ(refusal(R"("a":[],"list":[#A])"),
              "a private value cannot move to list from another column");
    EXPECT_NE(refusal(R"("a":#B)"), "");
    EXPECT_EQ(refusal(R"("a":#G,"b":#B,"list":[#D,#H,#C])"), "");
}

TEST(ColumnRights, fit_a_wide_register_with_more_roles_than_a_token_can_list) {
    constexpr int kColumns = 50;
    std::string body;
    std::string values;
    for (int i = 0; i < kColumns; ++i) {
        body += fmt::format("column_{}?: private(owner) string(1..200);", i);
        values += fmt::format(R"(, column_{}: "x")", i);
        if (i < 20) body += fmt::format("update column_{0} by role_{0};", i);
    }
    const auto contract = compile_contract_source(fmt::format(R"(
collection things owned, keep history {{
    key id: int; state: string("a", "b") default "a"; {0}
    create, update, delete, erase by clerk; step state from "a" to "b" by head with reason;
}}
test "t" {{
    create_thing({{ id: 1{1} }}) by "a" of "alpha" as clerk;
    update_thing({{ id: 1{1} }}, 1) by "a" of "alpha" as clerk;
    update_thing({{ id: 1, column_19: "y" }}, 2) by "a" of "alpha" as role_19;
    update_thing({{ id: 1, column_19: "y" }}, 3) by "a" of "alpha"
        fails "changing column_19 needs the role role_19 or clerk";
}})",
                                                              body, values));
    const auto test = run_tests(contract).at(0);
    EXPECT_FALSE(test.failure) << test.failure->message;
    // A transaction of 64 KiB has room for that much, whatever the size of the key.
    for (const auto& action : contract.actions)
        EXPECT_LE(base::write_json(lang::payload(action, {})).size(), 35'300U) << action.name;
}

}  // namespace workbench
