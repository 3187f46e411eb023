// SPDX-License-Identifier: Apache-2.0
// How the engine and the node agree on the next draft.
#include <gtest/gtest.h>

#include <limits>

#include "engine/engine_fixture.hpp"

namespace engine {

namespace {

constexpr auto kNoLimit = std::numeric_limits<std::int64_t>::max();

/// A miner without peers.  The test sends DraftAllowed itself, which EngineNetwork would do at
/// once.
struct Miner {
    TestNetwork net;
    Engine engine{{.miner = net.key("founder").id(), .alone = true}, net.chain->genesis()};
    base::Time now{chain::kStart + 100};

    Miner() {
        for (std::int64_t height = 1; height <= 2; ++height)
            step(BlockRestored{net.chain->tip()->ancestor({height})->content});
    }
    Effects step(Event event) { return engine.step(std::move(event), now); }
    Effects submit(std::int64_t seq) {
        return step(TokenSubmitted{1, net.tx("bob", seq, {chain::note("x")})});
    }
};

}  // namespace

TEST(EngineMining, makes_one_draft_of_all_transactions_when_the_node_has_time_for_it) {
    Miner miner;
    for (std::int64_t seq = 1; seq <= 20; ++seq) {
        miner.now.seconds += 2;
        const auto effects = miner.submit(seq);
        EXPECT_FALSE(has_effect<StartMining>(effects));
        ASSERT_TRUE(has_effect<RequestDraft>(effects));
        EXPECT_TRUE(find_effect<RequestDraft>(effects)->new_tip);
    }
    const auto effects = miner.step(DraftAllowed{kNoLimit});
    ASSERT_TRUE(has_effect<StartMining>(effects));
    EXPECT_EQ(find_effect<StartMining>(effects)->draft.entries.size(), 20U);
    EXPECT_FALSE(has_effect<RequestDraft>(effects));
}

TEST(EngineMining, requests_another_draft_if_the_first_cannot_contain_all_transactions) {
    Miner miner;
    const auto gas = find_effect<RequestDraft>(miner.submit(1))->gas;
    ASSERT_GT(gas, 0);
    miner.submit(2);
    EXPECT_EQ(find_effect<RequestDraft>(miner.submit(3))->gas, 3 * gas);
    const auto first = miner.step(DraftAllowed{2 * gas});
    EXPECT_EQ(find_effect<StartMining>(first)->draft.entries.size(), 2U);
    ASSERT_TRUE(has_effect<RequestDraft>(first));
    EXPECT_FALSE(find_effect<RequestDraft>(first)->new_tip);
    const auto second = miner.step(DraftAllowed{3 * gas});
    EXPECT_EQ(find_effect<StartMining>(second)->draft.entries.size(), 3U);
    EXPECT_FALSE(has_effect<RequestDraft>(second));
}

TEST(EngineMining, requests_a_draft_with_a_new_time_after_each_block_interval) {
    Miner miner;
    miner.submit(1);
    miner.step(DraftAllowed{kNoLimit});
    EXPECT_FALSE(has_effect<RequestDraft>(miner.step(Tick{})));
    miner.now.seconds += miner.net.chain->tip()->params().interval_seconds;
    EXPECT_TRUE(has_effect<RequestDraft>(miner.step(Tick{})));
}

}  // namespace engine
