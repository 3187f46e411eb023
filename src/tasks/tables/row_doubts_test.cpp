// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tables/import.hpp"
#include "test_node/test_node.hpp"

namespace tables {

using testing::ElementsAre;
using testing::HasSubstr;

namespace {

struct RowDoubts : testing::Test {
    test_node::TestNode node{{.source = R"(contract club version 1;
collection fees {
    key id: string(1..20); name: string(1..30); account?: string(1..30); amount: decimal(2);
    paid?: date; create, update, delete by clerk;
}
collection notes { key no: number; text: string(1..9); create, delete by clerk; })",
                              .users = {{"alice", {"clerk"}}}}};
    const test_node::User& clerk = node.user("alice");

    static std::vector<std::string> list_faults(const std::vector<ImportRow>& rows) {
        std::vector<std::string> codes;
        codes.reserve(rows.size());
        for (const auto& row : rows) codes.push_back(row.fault ? row.fault->code : "");
        return codes;
    }
    [[nodiscard]] std::string preview(const std::string& action, const std::string& options,
                                      const std::string& file) const {
        return clerk.node
            .send("POST", "/v1/import/" + action,
                  {"application/octet-stream", options + '\n' + file})
            .body;
    }
};

}  // namespace

TEST_F(RowDoubts, a_damaged_row_is_left_out_until_the_user_insists) {
    const auto* file =
        "id,name,account,amount\n0040,Ann,,10\n0041,Bo,,20\n42,Cy,,30\n0043,ZoÃ« MÃ¼ller,,40\n"
        "0044,Di,4.00012E+15,50\n0045,Ed,,60\n0046,Fay,,5\n";
    EXPECT_THAT(list_faults(clerk.import_table("fees", file)),
                ElementsAre("", "", "lost_zeros", "garbled", testing::Ne(""), "", ""));
    ImportChoices choices;
    choices.kept_rows = "4";
    EXPECT_THAT(list_faults(clerk.import_table("fees", file, {}, choices, {.force = "garbled"})),
                ElementsAre("", "", "", "", testing::Ne(""), "", ""));
    EXPECT_EQ(client::number_of(clerk.node.get("/v1/records/fees"), "total"), 6);
}

TEST_F(RowDoubts, a_stored_value_keeps_its_leading_zeros) {
    clerk.import_table("fees", "id,name,account,amount\nF1,Ann,00123,1\n");
    EXPECT_THAT(list_faults(clerk.import_table("fees", "id,name,account,amount\nF1,Ann,123,1\n")),
                ElementsAre("lost_zeros"));
}

TEST_F(RowDoubts, a_subtotal_is_no_record) {
    clerk.import_table(
        "fees",
        "id,name,amount\nF1,Ann,10\nF2,Bo,20\nF3,Cy,130\nNorth,Subtotal,160\nF4,Di,7\nF5,Ed,8\n");
    EXPECT_EQ(client::number_of(clerk.node.get("/v1/records/fees"), "total"), 5);
}

TEST_F(RowDoubts, a_list_of_changes_asks_before_it_replaces_a_value) {
    clerk.import_table("fees", "id,name,amount\nF1,Ann,1200\n");
    const auto* bank = "id,paid,amount\nF1,2027-03-01,200\n";
    EXPECT_THAT(preview("update_fee", R"({"changes":true,"check":true})", bank),
                HasSubstr("amount would replace or empty stored values"));
    EXPECT_THAT(
        preview("update_fee", R"({"changes":true,"check":true,"maps":["amount=amount"]})", bank),
        testing::Not(HasSubstr("replaces_values")));
}

TEST_F(RowDoubts, a_heading_that_resembles_a_lacking_column_is_a_question) {
    EXPECT_THAT(preview("create_fee", "{}", "id,name,amount,Acount\nF1,Ann,1,DE1\n"),
                HasSubstr("similar_heading"));
    EXPECT_THAT(preview("create_fee", "{}", "id,name,amount,Colour\nF1,Ann,1,red\n"),
                testing::Not(HasSubstr("similar_heading")));
}

TEST_F(RowDoubts, the_journal_calls_no_deleted_record_unchanged) {
    const auto import = [&](const std::string& table, const char* file) {
        return list_faults(
            clerk.import_table(table, file, ImportJournal{node.path_of(table), true}));
    };
    const auto* fees = "id,name,amount\nF1,Ann,1\nF2,Bo,2\n";
    const auto* notes = "text\nFirst\nSecond\n";
    import("fees", fees);
    import("notes", notes);
    clerk.submit(R"([{"action":"delete_fee","id":"F2"},{"action":"delete_note","no":2}])");
    EXPECT_THAT(import("fees", fees), ElementsAre("", "was_deleted"));
    EXPECT_THAT(import("notes", notes), ElementsAre("", "was_deleted"));
}

}  // namespace tables
