// SPDX-License-Identifier: Apache-2.0
// Tests which private values a correction submits.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "client/errors.hpp"
#include "tables/registers/typed_action.hpp"
#include "test_node/test_node.hpp"

namespace tables {

using base::Json;

namespace {

class RepeatedValues : public testing::Test {
  protected:
    RepeatedValues() { clerk.import_table("permits", "id,born,notes\nP1,1984-05-17,Old\n"); }

    [[nodiscard]] Json stored(const char* member) const {
        return base::loose::member_or_null(clerk.node.get("/v1/state/permits/P1"), member);
    }
    [[nodiscard]] Json type(const std::string& argument) const {
        std::optional<PartialUpdate> update;
        client::FileArguments files{false};
        const auto given = read_named_action(clerk.node, "update_permit", {"id=P1", argument},
                                             false, update, files);
        return complete_update(clerk.node, clerk.key, update.value(), given, false);
    }
    void submit(const Json& action, const std::string& user = "alice") const {
        node.user(user).submit('[' + base::write_json(action) + ']');
    }

    test_node::TestNode node{
        {.source = R"(contract permits version 1;
        collection permits owned, keep history 1 years {
            key id: string(1..9);
            buyer?: organisation;
            born: private(owner, buyer) date;
            notes?: private(owner, buyer) string(1..99);
            create, update, erase by clerk;
            sign approved "Approved" by clerk;
        })",
         .users = {{"alice", {"clerk", "reads_permits"}}, {"bob", {"clerk"}}, {"dave", {"clerk"}}},
         .organisations = {{"alpha", {"founder", "alice", "bob"}}, {"beta", {"dave"}}}}};
    const test_node::User& clerk = node.user("alice");
};

}  // namespace

TEST_F(RepeatedValues, keep_their_digests_and_a_sign_off) {
    const auto born = stored("born");
    clerk.import_table("permits", "id,born,notes\nP1,1984-05-17,New\n");
    clerk.submit(R"([{"action":"sign_permit_approved","id":"P1","revision":2}])");
    submit(type("born=1984-05-17"));
    EXPECT_EQ(stored("born"), born);
    EXPECT_FALSE(stored("approved").is_null());
    submit(type("born=1984-05-18"));
    EXPECT_TRUE(stored("approved").is_null());
}

TEST_F(RepeatedValues, of_an_old_file_undo_no_correction_and_warn_of_a_sign_off) {
    submit(type("born=1984-05-18"));
    clerk.submit(R"([{"action":"sign_permit_approved","id":"P1","revision":2}])");
    const auto* file = "id,born,notes\nP1,1984-05-17,New\n";
    EXPECT_EQ(clerk.import_table("permits", file).at(0).fault.value().code, "earlier_value");
    EXPECT_THAT(clerk.import_table("permits", file, {}, {}, {.allows_revert = true}).at(0).warnings,
                testing::ElementsAre(testing::Field(
                    &Remark::message, testing::HasSubstr("removes the sign-off \"Approved\""))));
}

TEST_F(RepeatedValues, are_submitted_for_other_readers_and_by_a_sender_who_cannot_read_them) {
    auto born = stored("born");
    const auto is_new = [&] { return std::exchange(born, stored("born")) != stored("born"); };
    submit(type("born=1984-05-17"), "bob");
    EXPECT_TRUE(is_new());
    auto shared = type("born=1984-05-17");
    shared.set("@readers", Json::Array{"beta"});
    submit(shared);
    EXPECT_TRUE(is_new());
    clerk.import_table("permits", "id,born,notes\nP1,1984-05-17,New\n");
    EXPECT_FALSE(is_new());
    clerk.import_table("permits", "id,born,buyer\nP1,1984-05-17,beta\n");
    EXPECT_TRUE(is_new());
    submit(type("born=1984-05-17"));
    EXPECT_FALSE(is_new());
}

TEST_F(RepeatedValues, are_compared_only_with_the_revision_that_the_action_names) {
    const auto late = type("notes=Old");
    auto back = late;
    back.set("revision", 2);
    clerk.submit(base::write_json(Json::Array{type("notes=New"), back}));
    EXPECT_THAT(clerk.export_table("permits", {"notes"}), testing::EndsWith("Old\n"));
    EXPECT_THROW(submit(late), client::RefusedError);
}

TEST_F(RepeatedValues, come_back_after_a_typed_field_has_emptied_them) {
    submit(type("notes="));
    EXPECT_EQ(stored("notes"), Json{Json::Array{}});
    EXPECT_THROW((void)type("born="), client::RefusedError);
    submit(type("notes=Old"));
    EXPECT_THAT(clerk.export_table("permits", {"notes"}), testing::EndsWith("Old\n"));
}

}  // namespace tables
