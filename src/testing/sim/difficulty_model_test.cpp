// SPDX-License-Identifier: Apache-2.0
// In each half-life, the distance to the right difficulty halves.  So a larger change takes longer.
#include "sim/difficulty_model.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <functional>

namespace sim {

namespace {

constexpr std::int64_t kRate = 1'000'000;  // attempts per second
constexpr std::int64_t kFirstDifficulty = 5 * kRate;
constexpr std::int64_t kHalfLife = 300 * kSecond;
constexpr std::int64_t kHour = 3'600 * kSecond;
constexpr int kRuns = 101;

ledger::Params params() {
    ledger::Params genesis;
    genesis.interval_seconds = 5;
    genesis.difficulty_min = kFirstDifficulty / 16;
    return genesis;
}

/// Mines until this time and returns the mean interval between blocks, in seconds.
double mean_interval(DifficultyModel& chain, const std::vector<Miners>& miners,
                     std::int64_t until) {
    const auto begin = chain.now();
    std::int64_t blocks = 0;
    while (chain.mine(miners, until)) ++blocks;
    return static_cast<double>(until - begin) / static_cast<double>(blocks * kSecond);
}

using Disturbance = std::function<void(DifficultyModel&)>;

/// Disturbs a chain that has run steadily for an hour.  Then mines for a time with this hash rate.
/// Returns the expected interval after that, as a multiple of the target: the median of all runs.
double interval_after(const Disturbance& disturb, std::int64_t attempts, std::int64_t time) {
    std::vector<double> intervals;
    for (std::uint64_t seed = 1; seed <= kRuns; ++seed) {
        DifficultyModel chain{params(), kFirstDifficulty, seed};
        mean_interval(chain, {{kRate}}, kHour);
        disturb(chain);
        mean_interval(chain, {{attempts}}, chain.now() + time);
        intervals.push_back(static_cast<double>(chain.difficulty()) /
                            static_cast<double>(5 * attempts));
    }
    std::ranges::nth_element(intervals, intervals.begin() + kRuns / 2);
    return intervals[kRuns / 2];
}

void do_nothing(DifficultyModel&) {}

}  // namespace

TEST(DifficultyModel, draws_exponentially_distributed_times) {
    DifficultyModel chain{params(), kFirstDifficulty, 1};
    int above_1 = 0;
    int above_2 = 0;
    double sum = 0;
    std::int64_t last = 0;
    for (int i = 0; i < 40'000; ++i) {
        const auto block = chain.mine({{kRate}}, 1'000 * kHour);
        const auto time = static_cast<double>(block->at - last);  // one attempt per microsecond
        const double means = time / static_cast<double>(block->difficulty);
        above_1 += means > 1 ? 1 : 0;
        above_2 += means > 2 ? 1 : 0;
        sum += means;
        last = block->at;
    }
    EXPECT_NEAR(above_1 / 40'000.0, 0.3679, 0.01);
    EXPECT_NEAR(above_2 / 40'000.0, 0.1353, 0.01);
    EXPECT_NEAR(sum / 40'000, 1, 0.02);
}

TEST(DifficultyModel, keeps_the_target_interval_with_a_steady_hash_rate) {
    DifficultyModel chain{params(), kFirstDifficulty, 7};
    EXPECT_NEAR(mean_interval(chain, {{kRate}}, 48 * kHour), 5, 0.05);
}

TEST(DifficultyModel, keeps_the_target_interval_with_a_difficulty_of_256) {
    ledger::Params small;
    small.interval_seconds = 5;
    small.difficulty_min = 1;
    DifficultyModel chain{small, 256, 7};
    EXPECT_NEAR(mean_interval(chain, {{51}}, 48 * kHour), 5, 0.05);
}

TEST(DifficultyModel, a_new_network_reaches_the_target_interval_within_two_minutes) {
    // At first, one thread needs a second for a block.  There are one to a hundred such threads.
    auto genesis = params();
    genesis.difficulty_min = kRate;
    for (const std::int64_t threads : {1, 4, 10, 100}) {
        std::vector<double> intervals;  // as multiples of the target
        std::vector<double> blocks;     // in the first ten seconds
        for (std::uint64_t seed = 1; seed <= kRuns; ++seed) {
            DifficultyModel chain{genesis, kRate, seed};
            blocks.push_back(0);
            while (chain.mine({{threads * kRate}}, 10 * kSecond)) ++blocks.back();
            mean_interval(chain, {{threads * kRate}}, 120 * kSecond);
            intervals.push_back(static_cast<double>(chain.difficulty()) /
                                static_cast<double>(5 * threads * kRate));
        }
        std::ranges::nth_element(intervals, intervals.begin() + kRuns / 2);
        std::ranges::nth_element(blocks, blocks.begin() + kRuns / 2);
        EXPECT_NEAR(intervals[kRuns / 2], 1, 0.25) << threads;
        EXPECT_LT(blocks[kRuns / 2], threads <= 4 ? 20 : 60) << threads;
    }
}

TEST(DifficultyModel, halves_the_distance_to_the_target_in_each_half_life) {
    // With 10 times the hash rate, the interval is at first 90 % too short.
    EXPECT_NEAR(interval_after(do_nothing, 10 * kRate, kHalfLife), 1 - 0.9 / 2, 0.05);
    EXPECT_NEAR(interval_after(do_nothing, 10 * kRate, 2 * kHalfLife), 1 - 0.9 / 4, 0.05);
    EXPECT_NEAR(interval_after(do_nothing, 10 * kRate, 3 * kHalfLife), 1, 0.15);
    EXPECT_NEAR(interval_after(do_nothing, 2 * kRate, 2 * kHalfLife), 1, 0.15);
    // With a tenth, it is 900 % too long, and gap_max limits how much the longest gaps count.
    EXPECT_LT(interval_after(do_nothing, kRate / 10, 2 * kHalfLife), 4.5);
    EXPECT_NEAR(interval_after(do_nothing, kRate / 10, 7 * kHalfLife), 1, 0.15);
}

TEST(DifficultyModel, recovers_within_two_half_lives_from_a_pause_or_an_occasional_miner) {
    const auto pause_16_hours = [](DifficultyModel& chain) {
        chain.mine({}, chain.now() + (16 * kHour));
    };
    const auto pause_62_hours = [](DifficultyModel& chain) {
        chain.mine({}, chain.now() + (62 * kHour));
    };
    // A second miner who works only while the difficulty is low.
    const auto occasional_miner = [](DifficultyModel& chain) {
        const auto end = chain.now() + (2 * kHour);
        std::int64_t attempts = 0;
        while (chain.now() < end) {
            if (chain.difficulty() < kFirstDifficulty * 11 / 10) attempts = kRate;
            if (chain.difficulty() > kFirstDifficulty * 18 / 10) attempts = 0;
            chain.mine({{kRate}, {attempts}}, end);
        }
    };
    for (const auto& disturb :
         std::vector<Disturbance>{pause_16_hours, pause_62_hours, occasional_miner})
        EXPECT_NEAR(interval_after(disturb, kRate, 2 * kHalfLife), 1, 0.15);
}

TEST(DifficultyModel, does_not_fall_below_the_minimum) {
    // The minimum is a sixteenth of the first difficulty, and the hash rate falls to a hundredth.
    EXPECT_DOUBLE_EQ(interval_after(do_nothing, kRate / 100, 4 * kHour), 100 / 16.0);
}

TEST(DifficultyModel, miners_who_write_late_times_gain_nothing) {
    const std::vector<Miners> miners{{kRate * 2 / 3}, {kRate / 3, 60}};
    std::array<double, 2> blocks{};
    double all = 0;
    for (std::uint64_t seed = 1; seed <= 10; ++seed) {
        DifficultyModel chain{params(), kFirstDifficulty, seed};
        for (; const auto block = chain.mine(miners, 48 * kHour); ++all) ++blocks.at(block->miners);
    }
    EXPECT_LT(blocks[1] / all / (1 / 3.0), 1.05);
    EXPECT_NEAR(10 * 48 * 3'600 / all, 5, 5 * 0.15);
}

TEST(DifficultyModel, no_block_is_too_far_in_the_future) {
    auto fast = params();
    fast.difficulty_min = 1;
    DifficultyModel chain{fast, 1, 3};
    int blocks = 0;
    while (chain.mine({{kRate}}, kSecond)) ++blocks;  // a microsecond each
    EXPECT_EQ(blocks, 60);  // one for each second up to the limit for times in the future
}

}  // namespace sim
