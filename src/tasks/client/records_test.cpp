// SPDX-License-Identifier: Apache-2.0
#include "client/records.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <vector>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "http/http_client.hpp"
#include "registers/cell.hpp"
#include "test_node/test_node.hpp"

namespace client {

using testing::ElementsAre;

namespace {

class Records : public testing::Test {
  protected:
    Records() { node.user("alice").import_table("people", test_node::make_people_csv(3)); }

    [[nodiscard]] RecordReader open_as(const std::string& user) const {
        const auto& own = node.user(user).node;
        return {own, request_collection(own, "people")};
    }
    /// Returns the name in a record, or the reason why it is missing.
    static std::string describe_name(const base::Json& record) {
        const auto& name = member_of(record, "name");
        return name.string() != nullptr ? *name.string()
                                        : text_of(registers::describe_markers(name), "...");
    }
    [[nodiscard]] std::vector<std::string> read_names(const std::string& user,
                                                      const RecordSelection& selection = {}) const {
        std::vector<std::string> names;
        open_as(user).read(selection, [&](const ListedRecord& record) {
            names.push_back(describe_name(record.cells.to_record()));
        });
        return names;
    }
    [[nodiscard]] std::vector<std::string> read_history(const std::string& key) const {
        std::vector<std::string> names;
        open_as("alice").read_history(key, [&](const base::Json& version) {
            names.push_back(describe_name(member_of(version, "value")));
        });
        return names;
    }

    test_node::TestNode node;
};

}  // namespace

TEST_F(Records, are_filtered_and_sorted_by_public_and_private_values) {
    EXPECT_THAT(read_names("alice", {.where = {{"section", "rowing"}}, .sort = "-fee"}),
                ElementsAre("Person 3", "Person 1"));
    EXPECT_THAT(read_names("alice", {.conditions = parse_where_options({"locker>=2"})}),
                ElementsAre("Person 2", "Person 3"));
    EXPECT_THROW((void)read_names("alice", {.sort = "height"}), UsageError);
}

TEST_F(Records, show_no_private_values_to_a_user_without_the_role) {
    EXPECT_THAT(read_names("carol"), ElementsAre("private", "private", "private"));
    EXPECT_THROW((void)read_names("carol", {.sort = "fee"}), RefusedError);
}

TEST_F(Records, keep_a_replaced_value_until_it_is_erased_or_its_time_is_over) {
    node.user("alice").import_table("people",
                                    "id,section,name\nP0001,rowing,Zoë\nP0002,sailing,Max\n");
    node.clock().sleep_for(std::chrono::years{9});
    EXPECT_THAT(read_history("P0001"), ElementsAre("Zoë", "Person 1"));

    node.user("bob").submit(R"([{"action":"erase_people","id":"P0001","erased":["name"]}])");
    EXPECT_THAT(read_history("P0001"), ElementsAre("erased", "Zoë", "Person 1"));
    node.clock().sleep_for(std::chrono::days{8});  // readers can undo an erasure for a week
    EXPECT_THAT(read_history("P0001"), ElementsAre("erased", "deleted", "deleted"));

    node.clock().sleep_for(std::chrono::years{2});
    EXPECT_THAT(read_history("P0002"), ElementsAre("Max", "deleted"));
}

TEST_F(Records, do_not_take_a_lost_answer_for_a_missing_role) {
    node.lose(test_node::Loss::answer, "GET", "/v1/private/people");
    EXPECT_THROW((void)read_names("alice"), http::ConnectionError);
}

}  // namespace client
