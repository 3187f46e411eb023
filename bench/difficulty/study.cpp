// SPDX-License-Identifier: Apache-2.0
#include "bench/difficulty/study.hpp"

#include <algorithm>
#include <array>

namespace bench {

using sim::DifficultyModel;
using sim::kSecond;
using sim::Miners;
using sim::Random;

namespace {

constexpr std::int64_t kHour = 3'600 * kSecond;
constexpr std::int64_t kFirstDifficulty = ledger::Params{}.interval_seconds * kRate;
constexpr std::int64_t kMinimum = kFirstDifficulty / 16;

double seconds(std::int64_t microseconds) {
    return static_cast<double>(microseconds) / static_cast<double>(kSecond);
}

double relative_difficulty(const DifficultyModel& chain) {
    return static_cast<double>(chain.difficulty()) / kFirstDifficulty;
}

void mine_until(DifficultyModel& chain, const std::vector<Miners>& miners, std::int64_t until) {
    while (chain.mine(miners, until)) {
    }
}

/// A miner who works only while the difficulty is low.
struct OccasionalMiner {
    std::int64_t attempts;  // per second
    // Starts below the first and stops above the second difficulty, in percent of the normal one.
    std::int64_t start_below;
    std::int64_t stop_above;
};

void mine_occasionally(DifficultyModel& chain, const OccasionalMiner& miner, Run& run) {
    const auto begin = chain.now();
    const auto end = begin + (24 * kHour);
    bool mining = false;
    double attempts = 0;  // of this miner
    std::array<double, 2> blocks{};
    while (chain.now() < end) {
        if (chain.difficulty() * 100 < miner.start_below * kFirstDifficulty) mining = true;
        if (chain.difficulty() * 100 > miner.stop_above * kFirstDifficulty) mining = false;
        const auto from = chain.now();
        const auto block = chain.mine({{kRate}, {mining ? miner.attempts : 0}}, end);
        if (mining) attempts += seconds(chain.now() - from) * static_cast<double>(miner.attempts);
        if (block) ++blocks.at(block->miners);
    }
    if (attempts == 0) return;
    run.advantage =
        blocks[1] / attempts / (blocks[0] / (seconds(end - begin) * static_cast<double>(kRate)));
}

/// A third of the hash rate writes the latest time that other nodes accept.
const std::vector<Miners> kLateTimes{{kRate * 2 / 3}, {kRate / 3, 60}};

void write_late_times(DifficultyModel& chain, Run& run) {
    const auto end = chain.now() + (24 * kHour);
    std::array<double, 2> blocks{};
    while (const auto block = chain.mine(kLateTimes, end)) ++blocks.at(block->miners);
    run.advantage = blocks[1] / static_cast<double>(kLateTimes[1].attempts) /
                    (blocks[0] / static_cast<double>(kLateTimes[0].attempts));
}

void pause(DifficultyModel& chain, std::int64_t hours) {
    chain.mine({}, chain.now() + hours * kHour);
}

/// One empty block every ten minutes for 16 hours.
void mine_empty_blocks(DifficultyModel& chain, Run& run) {
    for (int i = 0; i < 96; ++i) {
        run.difficulties.push_back(relative_difficulty(chain));
        chain.mine({}, chain.now() + 600 * kSecond);
        chain.mine({{kRate}}, chain.now() + 24 * kHour);
    }
}

/// One transaction at this interval for a day.  Each needs three to eight blocks until it is final,
/// and miners stop when no transaction needs more.
void submit_transactions(DifficultyModel& chain, Random& random, Run& run, int interval_seconds) {
    struct Transaction {
        std::int64_t since;
        std::int64_t blocks_needed;
    };
    const auto begin = chain.now();
    std::int64_t blocks_needed = 0;
    double mining_seconds = 0;
    double blocks = 0;
    double blocks_at_minimum = 0;
    double seconds_to_final = 0;
    std::vector<Transaction> pending;
    const int transactions = 24 * 3'600 / interval_seconds;
    run.difficulties.push_back(relative_difficulty(chain));
    for (int i = 1; i <= transactions; ++i) {
        pending.push_back({chain.now(), random.between(3, 8)});
        blocks_needed = std::max(blocks_needed, pending.back().blocks_needed);
        const auto next = begin + i * interval_seconds * kSecond;
        while (blocks_needed > 0) {
            const auto from = chain.now();
            const auto block = chain.mine({{kRate}}, next);
            mining_seconds += seconds(chain.now() - from);
            if (!block) break;
            --blocks_needed;
            ++blocks;
            if (block->difficulty == kMinimum) ++blocks_at_minimum;
            for (auto& transaction : pending)
                if (--transaction.blocks_needed == 0)
                    seconds_to_final += seconds(block->at - transaction.since);
            std::erase_if(pending, [](const auto& one) { return one.blocks_needed == 0; });
        }
        chain.mine({}, next);
        if (i * interval_seconds % 600 == 0) run.difficulties.push_back(relative_difficulty(chain));
    }
    run.seconds_per_block = mining_seconds / blocks;
    run.seconds_to_final =
        seconds_to_final / static_cast<double>(transactions - static_cast<int>(pending.size()));
    run.share_at_minimum = blocks_at_minimum / blocks;
}

}  // namespace

const std::vector<Scenario>& scenarios() {
    using enum Disturbance;
    static const auto nothing = [](DifficultyModel&, Random&, Run&) {};
    static const std::vector<Miners> usual{{kRate}};
    static const std::vector<Scenario> all{
        {none, "none", nothing, usual},
        {hash_rate_10_times, "hash rate x10", nothing, {{10 * kRate}}},
        {hash_rate_tenth, "hash rate /10", nothing, {{kRate / 10}}},
        {hash_rate_hundredth, "hash rate /100", nothing, {{kRate / 100}}},
        {occasional_miner, "occasional miner, 1/2",
         [](DifficultyModel& chain, Random&, Run& run) {
             mine_occasionally(chain, {kRate, 110, 180}, run);
         },
         usual},
        {small_occasional_miner, "occasional miner, 1/10",
         [](DifficultyModel& chain, Random&, Run& run) {
             mine_occasionally(chain, {kRate / 9, 100, 100}, run);
         },
         usual},
        {late_times, "1/3 write times +60 s",
         [](DifficultyModel& chain, Random&, Run& run) { write_late_times(chain, run); },
         kLateTimes},
        {pause_16_hours, "no block for 16 h",
         [](DifficultyModel& chain, Random&, Run&) { pause(chain, 16); }, usual},
        {pause_weekend, "no block for 62 h",
         [](DifficultyModel& chain, Random&, Run&) { pause(chain, 62); }, usual},
        {transaction_every_30_s, "a transaction every 30 s",
         [](DifficultyModel& chain, Random& random, Run& run) {
             submit_transactions(chain, random, run, 30);
         },
         usual},
        {transaction_every_10_min, "a transaction every 10 min",
         [](DifficultyModel& chain, Random& random, Run& run) {
             submit_transactions(chain, random, run, 600);
         },
         usual},
        {empty_blocks, "an empty block every 10 min",
         [](DifficultyModel& chain, Random&, Run& run) { mine_empty_blocks(chain, run); }, usual}};
    return all;
}

const Scenario& scenario(Disturbance id) {
    return *std::ranges::find(scenarios(), id, &Scenario::id);
}

ledger::Params study_params(std::int64_t half_life, std::int64_t gap_max) {
    ledger::Params params;
    params.half_life_seconds = half_life;
    params.gap_max = gap_max;
    params.difficulty_min = kMinimum;
    return params;
}

std::vector<Run> run_all(const Scenario& scenario, const ledger::Params& params, int count) {
    std::vector<Run> runs;
    for (int number = 1; number <= count; ++number) {
        const auto seed = static_cast<std::uint64_t>(number);
        Run run;
        Random random{seed * 1'000'003};
        DifficultyModel chain{params, kFirstDifficulty, seed};
        mine_until(chain, {{kRate}}, kHour);
        scenario.disturb(chain, random, run);
        const auto begin = chain.now();
        std::int64_t attempts = 0;
        for (const auto& miners : scenario.miners) attempts += miners.attempts;
        const auto per_interval = static_cast<double>(attempts * params.interval_seconds);
        for (std::int64_t at = 0; at <= kWatched; at += kStep) {
            while (const auto block = chain.mine(scenario.miners, begin + at * kSecond))
                run.block_times.push_back(seconds(block->at - begin));
            run.intervals.push_back(static_cast<double>(chain.difficulty()) / per_interval);
        }
        run.ends_at_minimum = chain.difficulty() == params.difficulty_min;
        runs.push_back(std::move(run));
    }
    return runs;
}

double quantile(const std::vector<Run>& runs, double share,
                const std::function<double(const Run&)>& value) {
    std::vector<double> values;
    values.reserve(runs.size());
    for (const auto& run : runs) values.push_back(value(run));
    const auto at = values.begin() +
                    static_cast<std::ptrdiff_t>(share * static_cast<double>(values.size() - 1));
    std::ranges::nth_element(values, at);
    return *at;
}

}  // namespace bench
