// SPDX-License-Identifier: Apache-2.0
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "base/loose_json.hpp"
#include "test_node/test_node.hpp"

namespace tables {

using testing::ElementsAre;
using testing::HasSubstr;

TEST(EqualRecords, each_readable_record_is_named_for_one_row) {
    test_node::TestNode node{{.users = {{"alice", {"clerk", "reads_fees"}}, {"bob", {"clerk"}}}}};
    node.user("founder").register_source(R"(contract cash version 1;
        collection fees {
            key no: number;
            desk: string(1..9) default "front";
            payer?: private string(1..20);
            amount?: private decimal(2);
            create, update by clerk;
        })");
    const std::string first = "desk,payer,amount\n,Ann,5\nback,Bo,\n,Ann,5\n";
    node.user("alice").import_table("fees", first);
    const auto second = first + ",Ann,5.00\nback,Bo,1\n";
    const auto list_named = [&](const char* user) {
        std::vector<std::string> records;
        for (const auto& row : node.user(user).import_table("fees", second)) {
            EXPECT_THAT(row.note, HasSubstr("--add-unnumbered"));
            records.push_back(
                base::loose::text_or_empty(row.fault.value_or(Remark{}).params, "record"));
        }
        return records;
    };
    EXPECT_THAT(list_named("alice"), ElementsAre("fees/1", "fees/2", "fees/3", "", ""));
    EXPECT_THAT(list_named("bob"), ElementsAre("", "", "", "", ""));

    const auto preview = [&](const std::string& option) {
        const auto body = R"({"add_unnumbered":true,"check":true)" + option + "}\n" + second;
        return node.user("alice")
            .node.send("POST", "/v1/import/create_fee", {"application/octet-stream", body})
            .body;
    };
    EXPECT_THAT(preview(""), HasSubstr(R"("fault":{"code":"equal_record")"));
    EXPECT_THAT(preview(R"(,"force":"equal_record")"),
                AllOf(HasSubstr("same values as fees/3"), Not(HasSubstr("\"fault\""))));
    EXPECT_THAT(preview(R"(,"known_new":true)"),
                AllOf(HasSubstr("Ann"), Not(HasSubstr("equal_record"))));
}

}  // namespace tables
