// SPDX-License-Identifier: Apache-2.0
// Limits the work for each row and each value.  Unlike a time, a count is the same on each machine.
#include <fmt/core.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "api/request.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/lists/rows.hpp"
#include "test_node/test_node.hpp"

namespace test_node {

namespace {

using base::Json;
using testing::HasSubstr;

/// The usual register, in which carol may read only the names of rowers.
Register make_counted_register() {
    Register wanted;
    wanted.source.insert(
        wanted.source.find("erase by"),
        R"(derived twice = locker * 2; read name by coach if section == "rowing"; )");
    wanted.users["carol"] = {"coach"};
    return wanted;
}

struct CountedWork : testing::Test {
    static constexpr std::int64_t kRows = 30;
    static constexpr std::int64_t kValues = 12 * kRows;

    void correct_streets() const {
        std::string file = "id,street\n";
        for (int row = 1; row <= kRows; ++row) file += fmt::format("P{:04},Dyke {}\n", row, row);
        clerk.import_table("update_people", file);
    }

    TestNode node{make_counted_register()};
    const User& clerk = node.user("alice");
    Work import = node.count_work([this] { clerk.import_table("people", make_people_csv(kRows)); });
};

}  // namespace

TEST_F(CountedWork, a_row_is_executed_for_the_preview_the_pool_and_its_block) {
    EXPECT_EQ(import.executions, 3 * kRows);
    const auto correction = node.count_work([this] { correct_streets(); });
    EXPECT_EQ(correction.executions, 3 * kRows);
    EXPECT_LT(correction.decryptions, kValues) << "the other cells are in memory";
}

TEST_F(CountedWork, the_transactions_of_a_batch_share_one_sync) {
    constexpr int kManyRows = 250;
    std::set<std::string> transactions;
    const auto work = node.count_work([&] {
        for (const auto& row : clerk.import_table("people", make_people_csv(kManyRows)))
            transactions.insert(row.receipt.transaction);
    });
    EXPECT_GT(transactions.size(), 6U);
    EXPECT_EQ(work.private_syncs, 1);
}

TEST_F(CountedWork, an_exported_row_has_four_json_values_for_each_private_cell) {
    const auto count = [this] {
        return node.count_work([this] { static_cast<void>(clerk.export_table("people")); })
            .json_values;
    };
    const auto before = count();
    clerk.import_table("people", make_people_csv(2 * kRows));
    // The digest with its object and its list, and the disclosure.  The rest is public or derived.
    EXPECT_THAT((count() - before) / kRows,
                testing::AllOf(testing::Gt(4 * 12), testing::Le((4 * 12) + 12)));
}

TEST_F(CountedWork, only_earlier_values_are_searched_and_decrypted) {
    correct_streets();
    for (const char* name : {"alice", "carol"}) {
        std::string file;
        const auto work = node.count_work([&] { file = node.user(name).export_table("people"); });
        EXPECT_THAT(file, HasSubstr("Person ")) << name;
        EXPECT_EQ(work.searches, 0) << name;
        EXPECT_EQ(work.decryptions, 0) << name;
    }
    const auto log =
        node.count_work([this] { clerk.node.get("/v1/change-log/private?limit=1000"); });
    EXPECT_EQ(log.decryptions, kRows);
    EXPECT_LE(log.searches, 4 * kRows);
    const auto statement = node.count_work([this] {
        clerk.make_statement({.collections = {"people"}, .disclosures = {true}},
                             node.path_of("all.zip"));
    });
    EXPECT_EQ(statement.decryptions, kRows);
    EXPECT_LE(statement.searches, 6 * kRows);
}

TEST_F(CountedWork, the_disk_gives_each_value_with_three_searches_and_one_decryption) {
    const auto work = node.count_work([this] { clerk.node.get("/v1/private/people/P0007"); });
    EXPECT_EQ(work.decryptions, 12);
    EXPECT_LE(work.searches, 1 + (3 * 12));
}

TEST_F(CountedWork, an_idle_node_looks_at_few_values) {
    node.clock().sleep_for(std::chrono::seconds{5});
    const auto work = node.count_work([this] { node.clock().sleep_for(std::chrono::seconds{1}); });
    EXPECT_GT(work.searches, 0);
    EXPECT_LT(work.searches, kValues / 4);
}

TEST_F(CountedWork, a_list_computes_the_order_of_a_derived_column_once) {
    int orders = 0;
    const auto list_keys = [&](const std::string& more) {
        std::vector<std::string> keys;
        orders = 0;
        const auto request = [&](const std::string& query) {
            if (!query.contains("&key=")) ++orders;
            return clerk.node.get("/v1/private/people?limit=7" +
                                  api::omit_query_parameter(query, "limit"));
        };
        const auto visit = [&](const client::ListedRecord& record) { keys.push_back(record.key); };
        client::Rows{client::make_bare_table("people"), request, visit}.read_all(
            "&sort=-twice&ne.id=P0003" + more, true);
        return keys;
    };
    const auto by_pages = list_keys("");
    ASSERT_EQ(std::ssize(by_pages), kRows - 1);
    EXPECT_EQ(orders, 5);
    EXPECT_EQ(list_keys("&following=true"), by_pages);
    EXPECT_EQ(orders, 1);
}

TEST_F(CountedWork, the_change_log_can_leave_out_unchanged_members_and_their_values) {
    correct_streets();
    auto page = clerk.node.get("/v1/change-log/private?limit=1&only_changed=true&compact=true");
    const auto change = client::list_of(page, "changes").at(0);
    EXPECT_THAT(client::texts_of(change, "changed"), testing::ElementsAre("revision", "street"));
    EXPECT_EQ(client::list_of(page, "disclosures").size(), 2U);
    EXPECT_EQ(base::write_json(client::RowsAnswer{page}.values.reveal(*change.find("after"))),
              R"({"revision":2,"street":"Dyke 30"})");

    // The client checks each digest in this form too.
    const auto texts = client::texts_of(page, "disclosures");
    page.set("disclosures", Json::Array{texts[0].substr(0, 43) + texts[1].substr(43)});
    EXPECT_THROW(client::RowsAnswer{page}, client::RefusedError);
}

}  // namespace test_node
