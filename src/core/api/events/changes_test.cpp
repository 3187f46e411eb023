// SPDX-License-Identifier: Apache-2.0
#include "api/events/changes.hpp"

#include <gtest/gtest.h>

#include <random>

#include "api/node_fixture.hpp"

namespace api {
namespace {

using base::Json;

/// A final chain whose blocks have up to three transactions with up to three notes each.
struct ChangesTest : testing::Test, TestNode {
    ChangesTest() {
        for (std::int64_t seq = 2; seq < 30;) {
            std::vector<std::string> entries;
            for (auto count = random() % 4; count > 0; --count, ++seq) {
                Json::Array actions(1 + (random() % 3), chain::note(std::to_string(seq)));
                entries.push_back(net.tx("bob", seq, actions));
            }
            EXPECT_TRUE(net.mine(entries).has_value());
        }
        make_final(net.chain->tip()->height().value);
    }

    std::vector<Json> read_all(ChangePosition after, const ChangeFilter& filter, bool in_pieces) {
        std::vector<Json> all;
        for (bool has_more = true; has_more;) {
            const auto limit = in_pieces ? 1 + (random() % 4) : kChangesPerPageMax;
            const auto page = read_changes(*view->tip, after, filter, limit).value();
            EXPECT_LE(page.changes.size(), limit);
            for (const auto& change : page.changes) all.push_back(change.document);
            after = ChangePosition::parse(page.next.text()).value();
            has_more = page.has_more;
        }
        return all;
    }

    std::mt19937 random{36};
};

TEST_F(ChangesTest, pages_of_any_size_and_from_any_change_give_the_same_sequence) {
    const auto all = read_all(ChangePosition::start(), {}, false);
    ASSERT_GT(all.size(), 28U);
    EXPECT_EQ(read_all(ChangePosition::start(), {}, true), all);
    for (auto next = all.begin(); next != all.end();) {
        const auto after = ChangePosition::parse(*(next++)->find("id")->string()).value();
        EXPECT_EQ(read_all(after, {}, true), std::vector(next, all.end()));
    }
}

TEST_F(ChangesTest, a_filter_leaves_out_changes_and_keeps_the_ids_of_the_others) {
    auto notes = read_all(ChangePosition::start(), {}, false);
    std::erase_if(notes, [](const Json& one) { return *one.find("collection") != Json{"notes"}; });
    const auto action = *chain::note("").find("action")->string();
    ASSERT_GT(notes.size(), 28U);
    EXPECT_EQ(read_all(ChangePosition::start(), {{"notes"}, {}}, true), notes);
    EXPECT_EQ(read_all(ChangePosition::start(), {{}, {action, "other"}}, true), notes);
    EXPECT_TRUE(read_all(ChangePosition::start(), {{"wallets"}, {action}}, true).empty());
}

TEST_F(ChangesTest, a_block_that_is_not_final_has_none) {
    const ChangePosition end{view->tip->finality.final};
    ASSERT_TRUE(net.mine({net.tx("alice", 1, {chain::note("late")})}).has_value());
    const auto height = net.chain->tip()->height();
    EXPECT_TRUE(read_changes(*net.chain->tip(), end, {}, 9)->changes.empty());
    make_final(height.value);
    EXPECT_EQ(read_changes(*net.chain->tip(), end, {}, 9)->changes.at(0).position.height, height);
}

TEST_F(ChangesTest, a_position_ahead_stays_and_one_of_another_chain_is_refused) {
    const auto ahead = ChangePosition::parse("999-0123456789abcdef-7").value();
    const auto page = read_changes(*view->tip, ahead, {}, 9).value();
    EXPECT_TRUE(page.changes.empty() && !page.has_more && page.next == ahead);
    const auto answer = get("/v1/changes", "after=3-0123456789abcdef");
    EXPECT_EQ(answer.status, 409);
    EXPECT_TRUE(answer.body.contains("unknown_position"));
}

TEST_F(ChangesTest, mistakes_in_the_query_get_400) {
    for (const auto* query :
         {"after=", "after=-1", "after=01", "after=1-", "after=1--1", "after=1-0123456789ABCDEF",
          "after=1-0123456789abcdef-", "after=1-0123456789abcdef-1-1", "after=1-0123", "limit=0",
          "after=9223372036854775807", "limit=1001", "limit=x", "collection=", "collection=A",
          "action=a.b.c", "action=%ff", "after=%", "from=1"})
        EXPECT_EQ(get("/v1/changes", query).status, 400) << query;
    EXPECT_EQ(get("/v1/changes", "after=now&action=staff.add&limit=1000").status, 200);
}

}  // namespace
}  // namespace api
