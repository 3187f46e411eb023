// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/miner_policy.hpp"

#include <gtest/gtest.h>

#include "chain/test_network.hpp"
#include "ledger/members.hpp"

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

/// The founder and alice are the miners.  The policy is that of the founder.
struct MinerTurnsTest : MinerPolicyTest {
    MinerTurnsTest() { situation.pending_gas = 15'000; }
    void receive_block(const std::string& miner, std::size_t transactions = 0) {
        std::vector<std::string> entries;
        while (entries.size() < transactions)
            entries.push_back(net.tx("bob", std::ssize(entries) + 1, {note("x")}));
        receive_block(miner, entries);
    }
    void receive_block(const std::string& miner, const std::vector<std::string>& entries) {
        const auto parent = net.chain->tip();
        const auto after = std::max<std::int64_t>(1, now.seconds - parent->header().iat.seconds);
        policy.tip_changed(*parent, **net.add(net.block_on(parent, entries, miner, after)), now);
    }
    /// Advances the clock until the founder mines, and returns the seconds.
    std::int64_t wait_for_turn() {
        const auto begun = now.seconds;
        while (!requests_draft() && now.seconds < begun + 100) ++now.seconds;
        return now.seconds - begun;
    }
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

TEST_F(MinerTurnsTest, miners_take_turns_only_in_a_busy_network) {
    receive_block("founder");
    receive_block("alice");
    EXPECT_EQ(wait_for_turn(), 0);
    receive_block("founder", MinerTurns::kBusyTransactions);
    receive_block("alice");
    EXPECT_EQ(wait_for_turn(), 1);
}

TEST_F(MinerTurnsTest, a_miner_that_has_stopped_delays_the_other_once) {
    receive_block("alice", MinerTurns::kBusyTransactions);
    now.seconds += 1;
    receive_block("founder");
    EXPECT_EQ(wait_for_turn(), 1 + MinerTurns::kTurnSeconds);
    receive_block("founder");
    EXPECT_EQ(wait_for_turn(), 1);
}

// Threat: ignored-turns
TEST_F(MinerTurnsTest, a_miner_that_ignores_the_turns_cannot_keep_others_waiting) {
    receive_block("founder", MinerTurns::kBusyTransactions);
    receive_block("alice");
    now.seconds += 1;
    const auto parent = net.chain->tip()->parent;
    policy.tip_changed(*parent, **net.add(net.block_on(parent, {}, "alice", 2)), now);
    EXPECT_EQ(wait_for_turn(), 0) << "the block has the same height";
    receive_block("alice");
    EXPECT_EQ(wait_for_turn(), 0);
}

// Threat: ignored-turns
TEST_F(MinerTurnsTest, a_miner_with_several_keys_has_one_turn_and_delays_the_others_once) {
    const auto add_miners = {
        net.tx("founder", 5, {net.set_roles("bob", {"miner"})}),
        net.tx("founder", 6,
               {ledger::register_wallet_action(net.wallet_token("dave", true), {"miner"})})};
    receive_block("founder", add_miners);
    ASSERT_EQ(ledger::wallets_with_role(net.chain->tip()->state, "miner").size(), 4U);
    receive_block("founder", MinerTurns::kBusyTransactions);
    receive_block("alice", {net.tx("alice", 1, {net.set_key("alice", "carol")})});
    receive_block("carol");
    now = net.next_time();
    receive_block("founder");
    EXPECT_EQ(wait_for_turn(), 1 + MinerTurns::kTurnSeconds);
    receive_block("carol");
    receive_block("dave");
    receive_block("founder");
    now = net.next_time();
    receive_block("dave");
    EXPECT_EQ(wait_for_turn(), 1) << "alice has missed her turn";
}

}  // namespace engine
