// SPDX-License-Identifier: Apache-2.0
#include "engine/sync/fork_search.hpp"

#include <gtest/gtest.h>

#include "engine/engine_fixture.hpp"

namespace engine {

namespace {

/// Our chain is final up to block 8.  The headers of the peer differ from block 4 on.
struct ForkSearchTest : testing::Test {
    ForkSearchTest() {
        auto other = net.mine({}).value();
        headers.tokens.push_back(other->token.jws.token);
        ours.emplace(net.chain->genesis());
        for (const std::int64_t height : {1, 2, 3}) add(other->ancestor({height})->content);
        while (ours->tip()->height().value < 13) {
            const auto& tip = ours->tip();
            std::vector<std::string> votes;
            if (tip->height().value % 4 == 0) votes.push_back(net.vote("founder", *tip));
            add(net.block_on(tip, votes, "founder", 2));
        }
        while (other->height().value < 20) {
            other = net.mine({}).value();
            headers.tokens.push_back(other->token.jws.token);
        }
    }
    void add(const chain::Block& block) {
        EXPECT_TRUE(ours->add(block, {chain::kStart + 1'000}, net.cache).has_value());
    }
    ledger::Checkpoint theirs(std::int64_t height) {
        return {{height}, net.chain->tip()->id_at({height})};
    }
    ForkSearch search(std::int64_t claimed_final) {
        ForkSearch result{{claimed_final}};
        EXPECT_FALSE(result.read(headers, *ours, net.cache));
        return result;
    }

    TestNetwork net;
    std::optional<chain::Chain> ours;
    wire::Headers headers;
};

}  // namespace

TEST_F(ForkSearchTest, chains_conflict_only_if_both_call_the_first_different_block_final) {
    EXPECT_EQ(search(4).conflict(*ours, false), theirs(4));
    EXPECT_FALSE(search(3).conflict(*ours, true));
}

TEST_F(ForkSearchTest, a_stranger_is_not_believed_for_a_short_abandoned_branch) {
    headers.tokens.resize(3);
    EXPECT_TRUE(search(4).conflict(*ours, true));
    EXPECT_FALSE(search(4).conflict(*ours, false));
}

TEST_F(ForkSearchTest, only_headers_that_lead_to_the_pin_make_the_node_leave_its_chain) {
    ours->pin(theirs(18));
    EXPECT_EQ(search(0).way_to_pin(), theirs(4));
    headers.tokens.erase(headers.tokens.begin() + 10);
    EXPECT_FALSE(search(0).way_to_pin());
}

TEST_F(ForkSearchTest, continues_with_the_next_message) {
    ours->pin(theirs(18));
    ForkSearch result{{}};
    const auto middle = headers.tokens.begin() + 8;
    EXPECT_EQ(result.read({{headers.tokens.begin(), middle}, true}, *ours, net.cache),
              theirs(10).id);
    EXPECT_FALSE(result.read({{middle, headers.tokens.end()}, true}, *ours, net.cache));
    EXPECT_EQ(result.way_to_pin(), theirs(4));
}

}  // namespace engine
