// SPDX-License-Identifier: Apache-2.0
// Compiles and runs conditions that follow references.  Each call is one that a wallet could sign
// without any client.  test_node/path_reading_test.cpp has the reading.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "workbench/source_fixture.hpp"

namespace workbench {

namespace {

/// Each argument has further items of one collection.
std::string write_claims_source(const std::string& claims, const std::string& licences = "",
                                const std::string& holders = "") {
    return R"(collection holders {
        key id: string(1..9); district?: string("North", "South"); income?: private int;
        parent?: ref holders; seen?: time; derived twice = income * 2;
        create, update, erase by clerk;)" +
           holders + R"(}
    collection licences { key id: string(1..9); holder: ref holders; agent?: wallet;
        create, update by clerk;)" +
           licences + R"(}
    collection claims { key id: int; licence?: ref licences; all?: [ref licences]; amount?: int;
        note?: private string; erase by clerk;)" +
           claims + '}';
}

/// The licences N and M are in the North, S is in the South, and E has no district.
void run_on_claims(const std::string& rights, const std::string& steps) {
    run_contract_source(write_claims_source(rights) + R"(test "t" {
        create_holder({ id: "N", district: "North" }) by "c" as clerk;
        create_holder({ id: "S", district: "South" }) by "c" as clerk;
        create_holder({ id: "E" }) by "c" as clerk;
        for (id in ["N", "S", "E"]) { create_licence({ id, holder: id }) by "c" as clerk; }
        create_licence({ id: "M", holder: "N" }) by "c" as clerk;)" +
                        steps + '}');
}

void expect_path_errors(const std::vector<std::pair<std::string, std::string>>& cases) {
    for (const auto& [source, words] : cases) {
        const auto contract = lang::compile("contract c;" + source);
        EXPECT_THAT(contract ? "accepted"
                             : contract.error()[0].message + " | " + contract.error()[0].hint,
                    testing::HasSubstr(words))
            << source;
    }
}

}  // namespace

TEST(PathRights, hold_for_the_present_records_before_and_after_a_change_of_the_reference) {
    for (const std::string others : {"", "update by clerk;"})
        run_on_claims(others + R"(create by clerk;
            update by north if licence.holder.district == "North", "no";)",
                      R"(
            create_claim({ id: 1, licence: "N" }) by "c" as clerk;
            create_claim({ id: 2, licence: "S" }) by "c" as clerk;
            create_claim({ id: 3 }) by "c" as clerk;
            for (id in [2, 3]) { update_claim({ id, licence: "N" }, 1) by "n" as north fails "no"; }
            for (licence in ["S", "E", "unknown"]) {
                update_claim({ id: 1, licence }, 1) by "n" as north fails "no";
            }
            update_claim({ id: 1 }, 1) by "n" as north fails "no";
            update_claim({ id: 1, licence: "M", amount: 5 }, 1) by "n" as north;
            update_holder({ id: "N", district: "South" }, 1) by "c" as clerk;
            update_claim({ id: 1, licence: "M" }, 2) by "n" as north fails "no";
            update_holder({ id: "S", district: "North" }, 1) by "c" as clerk;
            update_claim({ id: 2, licence: "S", amount: 1 }, 1) by "n" as north;)");
}

TEST(PathRights, are_false_for_an_absent_member_unless_they_test_it) {
    run_on_claims(R"(create by r if !exists(licence) || !exists(licence.holder.district), "no";
                     delete by r if licence.holder.district != "North", "no";)",
                  R"(
        create_claim({ id: 1 }) by "r" as r;
        create_claim({ id: 2, licence: "E" }) by "r" as r;
        create_claim({ id: 3, licence: "S" }) by "r" as r fails "no";
        for (id in [1, 2]) { delete_claim(id) by "r" as r fails "no"; }
        update_licence({ id: "E", holder: "S" }, 1) by "c" as clerk;
        delete_claim(2) by "r" as r;)");
}

TEST(PathRights, that_cannot_be_enforced_are_errors_that_say_why) {
    for (const std::string verb : {"update", "read"}) {
        const auto with = [&](const char* condition) {
            return write_claims_source(verb + " by r if " + condition + ';');
        };
        expect_path_errors({
            {with("amount.x == 1"), "because `amount` is not a reference"},
            {with("all.agent == caller"), "not through lists"},
            {with("licence.agnt == caller"), "did you mean `agent`?"},
            {with("licence.holder.twice > 1"), "`twice` is derived"},
            {with("exists(licence.holder.parent.district)"), "at most two references"},
            {with("licence.holder.income > 1"), verb == "read" ? "accepted" : "it is private"},
        });
    }
    expect_path_errors({{write_claims_source("x: ref plain; read by r if x.n == 1;") +
                             "collection plain: { n: int; };",
                         "does not declare the members of `plain`"}});
}

TEST(PathRights, refuse_a_reader_who_may_change_any_column_of_the_path) {
    const std::string read = R"(read by r if licence.holder.district == "North";)";
    expect_path_errors({
        {write_claims_source(read + "update licence by r;"), "it may change `licence`"},
        {write_claims_source(read, "update holder by r;"), "`holder` of `licences`"},
        {write_claims_source(read, "", "update by r;"), "`district` of `holders`"},
        {write_claims_source(read + "read by r;", "", "update by r;"), "accepted"},
        {write_claims_source(read + "update amount by r;", "update agent by r;",
                             "update seen by r;"),
         "accepted"},
        {write_claims_source(read + R"(update by r if licence.holder.district == "North";)",
                             R"(update by r if holder.district == "North";)",
                             R"(update by r if district == "North";)"),
         "accepted"},
        // Her own row can be the parent of one that she does not read.
        {write_claims_source("", "", R"(read by r if parent.district == "North";
                                update by r if parent.district == "North";)"),
         "`district` of `holders`"},
    });
}

TEST(PathRights, in_a_view_have_limits_and_cannot_be_published) {
    const auto view = [](const char* rest) {
        return write_claims_source("") + R"(view "V" = )" + rest + ';';
    };
    expect_path_errors({
        {view("licences where holder.seen < now && !exists(claims by licence)"), "accepted"},
        {view("licences where exists(holder.seen) publish id"), "it reads other records"},
        {view("licences where exists(claims by licence) publish id"), "it reads other records"},
        {view("holders where seen < now publish id"), "cannot compare with `now`"},
        {view("claims where amount < now"), "only a `time`"},
        {view("holders where exists(claims by licence)"), "not a reference to `holders`"},
        {view("holders where exists(claims where amount > 1)"), "would read all of `claims`"},
        {view("licences where exists(claims by licence where exists(note))"), "only public"},
        {view("licences where exists(claims by licence where amount < licences.id)"), "compare"},
        {write_claims_source("", "", "read by r if !exists(licences by holder);"), "negated"},
    });
}

}  // namespace workbench
