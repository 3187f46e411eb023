// SPDX-License-Identifier: Apache-2.0
#include "test_node/test_node.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <utility>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/records.hpp"
#include "statement_files/verifier.hpp"

namespace test_node {

using testing::EndsWith;

// With --gtest_output=json, the report has the time of each step.
TEST(TestNode, runs_an_import_an_export_a_change_of_the_register_and_a_statement) {
    auto record_time = [last = std::chrono::steady_clock::now()](const char* step) mutable {
        const auto start = std::exchange(last, std::chrono::steady_clock::now());
        RecordProperty(step, std::to_string((last - start) / std::chrono::milliseconds{1}));
    };
    TestNode node;
    record_time("start_ms");

    const auto& clerk = node.user("alice");
    clerk.import_table("people", make_people_csv(20));
    record_time("import_ms");
    EXPECT_THAT(clerk.export_table("people", {"id", "phone"}), EndsWith("P0020,0431 20\n"));
    record_time("export_ms");

    node.user("founder").change_register("club",
                                         {{"people", design::RenameColumn{"phone", "Mobile"}}});
    EXPECT_THAT(clerk.export_table("people", {"id", "mobile"}), EndsWith("P0020,0431 20\n"));
    record_time("change_ms");

    const auto path = node.path_of("statement.zip");
    clerk.make_statement({.collections = {"people"}, .disclosures = {true}}, path);
    statement_files::VerifierOptions options;
    options.trust.network = client::request_network_id(clerk.node).hex();
    const auto verdict = statement_files::verify_statement(client::InputFile{path}, options);
    ASSERT_TRUE(verdict.has_value()) << verdict.error();
    EXPECT_EQ(verdict->findings.collections.at(0).rows, 20);
    EXPECT_EQ(verdict->findings.collections.at(0).disclosed, 20 * 12);
    record_time("statement_ms");
}

TEST(TestNode, advances_the_clock_while_a_request_waits) {
    TestNode node;
    const auto start = node.clock().now();
    const auto path = "/v1/transactions/" + std::string(64, 'a') + "?wait=final&timeout=20";
    EXPECT_FALSE(node.user("alice").node.find(path).has_value());
    EXPECT_EQ(node.clock().now().seconds, start.seconds + 20);
}

TEST(TestNode, dates_its_blocks_by_the_clock_and_renews_logins) {
    TestNode node;
    const auto& clerk = node.user("alice");
    for (int week = 1; week <= 40; ++week) {  // more than a wallet may log in at once
        node.clock().sleep_for(std::chrono::weeks{1});
        EXPECT_EQ(clerk.node.send("GET", "/v1/chain").status, 200);
    }
    const auto start = node.clock().now();
    clerk.import_table("people", make_people_csv(1));
    EXPECT_GE(client::number_of(client::member_of(clerk.node.get("/v1/chain"), "head"), "iat"),
              start.seconds);
}

TEST(TestNode, makes_more_blocks_than_one_second_can_have) {
    TestNode node{
        {.source = "contract tally version 1; collection marks { key id: string(1..2); create; }"}};
    for (int id = 1; id <= 40; ++id)
        node.user("carol").submit(R"([{"action":"create_mark","record":{"id":")" +
                                  std::to_string(id) + "\"}}]");
    EXPECT_EQ(client::request_record_count(node.user("carol").node, "marks"), 40);
}

TEST(TestNode, gives_each_user_only_the_rights_of_the_wallet) {
    const TestNode node;
    EXPECT_EQ(node.user("alice").node.send_with_retries("GET", "/v1/private/people").status, 200);
    EXPECT_EQ(node.user("carol").node.send_with_retries("GET", "/v1/private/people").status, 403);
    node.user("founder").submit(R"([{"action":"revoke_wallet","wallet":")" +
                                node.user("alice").wallet() + "\"}]");
    EXPECT_THROW(node.user("alice").node.get("/v1/chain"), client::RefusedError);
}

}  // namespace test_node
