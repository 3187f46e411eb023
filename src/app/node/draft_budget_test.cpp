// SPDX-License-Identifier: Apache-2.0
#include "node/draft_budget.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace node {

namespace {

using namespace std::chrono_literals;
using Duration = DraftBudget::Duration;

constexpr std::int64_t kInterval = 5;  // seconds

/// Measurements from ten minutes of the loop thread's time.  The minute before them, in which the
/// budget learns the cost of gas, does not count.
struct Measurements {
    Duration drafting{};
    Duration longest_wait{};  // between two drafts
    int drafts = 0;
};
Measurements run(std::int64_t pending_gas, Duration per_million_gas, Duration between_tips = 5s) {
    DraftBudget budget;
    Measurements measured;
    Duration now = 1s;
    Duration last = now;
    bool new_tip = true;
    for (Duration next_tip = now + between_tips; now < 660s; now += 1ms) {
        if (now >= next_tip) {
            new_tip = true;
            next_tip += between_tips;
        }
        const auto gas = budget.gas_for({new_tip, pending_gas, kInterval}, now);
        if (!gas) continue;
        const auto used = std::min(*gas, pending_gas);
        const Duration took = 1ms + per_million_gas * used / 1'000'000;
        budget.spend(used, took);
        if (now > 60s) {
            measured.drafting += took;
            measured.longest_wait = std::max(measured.longest_wait, now - last);
            ++measured.drafts;
        }
        now += took;
        last = now;
        new_tip = false;
    }
    return measured;
}

}  // namespace

TEST(DraftBudget, limits_drafts_to_a_tenth_of_the_time_at_any_cost_of_gas) {
    for (const Duration per_million_gas : {2ms, 10ms, 50ms, 500ms})
        for (const std::int64_t pending : {100'000, 10'000'000, 70'000'000}) {
            const auto measured = run(pending, per_million_gas);
            EXPECT_LT(measured.drafting, 61s) << pending << ' ' << per_million_gas.count();
            EXPECT_LE(measured.longest_wait, 2'750ms) << pending << ' ' << per_million_gas.count();
        }
}

TEST(DraftBudget, limits_drafts_to_a_tenth_of_the_time_when_blocks_arrive_too_fast) {
    EXPECT_LT(run(70'000'000, 10ms, 300ms).drafting, 61s);
}

TEST(DraftBudget, allows_many_drafts_per_second_if_they_are_small) {
    EXPECT_GT(run(100'000, 10ms).drafts, 10'000);  // 2 ms each
}

TEST(DraftBudget, always_allows_the_first_draft_on_a_new_tip) {
    DraftBudget budget;
    const engine::RequestDraft first{true, 70'000'000, kInterval};
    ASSERT_GT(*budget.gas_for(first, 1s), 0);
    budget.spend(70'000'000, 10s);
    EXPECT_GT(*budget.gas_for(first, 1s), 0);
    EXPECT_EQ(budget.gas_for({false, 70'000'000, kInterval}, 1s), std::nullopt);
    EXPECT_GT(budget.gas_for({false, 70'000'000, kInterval}, 6s), 0);
}

TEST(DraftBudget, recovers_from_one_draft_during_which_the_machine_stood_still) {
    constexpr std::int64_t kGas = 5'000'000;
    DraftBudget budget;
    budget.spend(1'000'000, 3s);
    std::int64_t gas = 0;
    for (Duration now = 4s; now < 10s; now += 1s) {
        budget.block_mined();
        gas = std::min(kGas, *budget.gas_for({true, kGas, 1}, now));
        budget.spend(gas, 10ms * gas / 1'000'000);
    }
    EXPECT_EQ(gas, kGas);
}

TEST(DraftBudget, allows_one_draft_of_the_whole_pool_while_drafts_become_blocks) {
    constexpr std::int64_t kGas = 20'000'000;  // takes 200 ms of an interval of 1 s
    DraftBudget budget;
    EXPECT_LT(*budget.gas_for({true, kGas, 1}, 1s), kGas);
    for (Duration now = 2s; now < 10s; now += 1s) {
        budget.block_mined();
        EXPECT_GE(*budget.gas_for({true, kGas, 1}, now), kGas);
        budget.spend(kGas, 200ms);
        EXPECT_EQ(budget.gas_for({false, kGas, 1}, now + 900ms), std::nullopt);
    }
    EXPECT_GE(*budget.gas_for({true, kGas, 1}, 10s), kGas);
    budget.spend(kGas, 200ms);
    EXPECT_LT(*budget.gas_for({true, kGas, 1}, 11s), kGas) << "wasted drafts use up the reserve";
}

}  // namespace node
