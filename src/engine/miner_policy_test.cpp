// SPDX-License-Identifier: Apache-2.0
#include "engine/miner_policy.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"

namespace engine {

using chain::note;
using chain::TestNetwork;

namespace {

struct MinerPolicyTest : testing::Test {
    bool requests_draft() {
        return std::holds_alternative<RequestDraft>(
            policy.decide(*net.chain->tip(), situation, now, net.cache));
    }
    bool stops() {
        return std::holds_alternative<StopMining>(
            policy.decide(*net.chain->tip(), situation, now, net.cache));
    }
    chain::Draft draft(std::int64_t gas_max = 1'000'000) {
        return policy.draft(net.chain->tip(), {net.tx("bob", 1, {note("x")})}, situation, gas_max,
                            now, net.cache);
    }

    TestNetwork net;
    base::Time now = net.next_time();
    MinerPolicy policy{net.key("founder").id(), false};
    MinerPolicy::Situation situation{.has_peers = true};
};

}  // namespace

TEST_F(MinerPolicyTest, mines_only_while_there_is_something_to_do) {
    EXPECT_FALSE(requests_draft());
    situation.pending_gas = 15'000;
    ASSERT_TRUE(requests_draft());
    EXPECT_EQ(draft().entries.size(), 1U);
    EXPECT_TRUE(policy.is_mining());
    EXPECT_FALSE(requests_draft()) << "nothing is new";
    situation.pending_gas = 0;
    EXPECT_TRUE(stops());
    EXPECT_FALSE(policy.is_mining());
}

TEST_F(MinerPolicyTest, makes_a_new_draft_when_a_transaction_arrives_or_the_draft_is_old) {
    situation.pending_gas = 15'000;
    ASSERT_TRUE(requests_draft());
    draft();
    situation.revision.first = 1;
    EXPECT_TRUE(requests_draft());
    draft();
    EXPECT_FALSE(requests_draft());
    now.seconds += net.chain->tip()->params().interval_seconds;
    EXPECT_TRUE(requests_draft());
    draft(1'000);  // there was no time for all transactions
    EXPECT_TRUE(requests_draft());
}

TEST_F(MinerPolicyTest, mines_an_empty_block_after_ten_idle_minutes) {
    now.seconds = net.chain->tip()->header().iat.seconds + kIdleSeconds - 1;
    EXPECT_FALSE(requests_draft());
    now.seconds += 1;
    EXPECT_TRUE(requests_draft());
}

TEST_F(MinerPolicyTest, does_not_mine_while_catching_up_or_with_a_wrong_clock) {
    situation.pending_gas = 15'000;
    situation.is_catching_up = true;
    EXPECT_FALSE(requests_draft());
    situation.is_catching_up = false;
    situation.clock_is_wrong = true;
    EXPECT_FALSE(requests_draft());
    situation.clock_is_wrong = false;
    EXPECT_TRUE(requests_draft());
}

TEST_F(MinerPolicyTest, a_wallet_without_the_role_does_not_mine) {
    situation.pending_gas = 15'000;
    policy = MinerPolicy{net.key("bob").id(), true};
    EXPECT_FALSE(requests_draft());
    EXPECT_FALSE(policy.permission(*net.chain->tip(), now, net.cache).may_sign);
}

}  // namespace engine
