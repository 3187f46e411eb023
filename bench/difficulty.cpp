// SPDX-License-Identifier: Apache-2.0
// jotchain-bench-difficulty compares the defaults of `half_life_seconds` and `gap_max` with other
// values, on one simulated chain.  The seeds are fixed, so the figures are the same on every
// machine.  With --once, each figure is from one run.
#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <string_view>
#include <vector>

#include "sim/difficulty_model.hpp"

namespace {

using sim::DifficultyModel;
using sim::kSecond;

constexpr std::uint64_t kRuns = 101;
constexpr std::uint64_t kGainRuns = 501;
constexpr std::int64_t kRate = 1'000'000;  // attempts per second of the usual miners
constexpr std::int64_t kFirstDifficulty = ledger::Params{}.interval_seconds * kRate;
constexpr std::int64_t kHour = 3'600 * kSecond;
constexpr std::int64_t kStep = 10 * kSecond;  // between two samples
constexpr std::size_t kSamples = (4 * kHour / kStep) + 1;
constexpr double kTolerance = 0.15;  // of the target interval

using Runs = std::vector<double>;  // one value for each seed

/// Returns the value that this share of the runs does not exceed.
double find_quantile(Runs runs, double share) {
    std::ranges::sort(runs);
    return runs.at(static_cast<std::size_t>(share * static_cast<double>(runs.size() - 1)));
}

void mine_until(DifficultyModel& chain, std::int64_t attempts, std::int64_t until) {
    while (chain.mine({{attempts}}, until)) {
    }
}

DifficultyModel make_steady_chain(const ledger::Params& params, std::uint64_t seed) {
    DifficultyModel chain{params, kFirstDifficulty, seed};
    mine_until(chain, kRate, kHour);
    return chain;
}

/// Changes the hash rate to `attempts`.  Returns samples of the expected interval, as a multiple of
/// the target.
std::vector<Runs> sample_intervals(const ledger::Params& params, std::int64_t attempts,
                                   std::uint64_t runs) {
    std::vector<Runs> samples(kSamples);
    for (std::uint64_t seed = 1; seed <= runs; ++seed) {
        auto chain = make_steady_chain(params, seed);
        auto until = chain.now();
        for (auto& sample : samples) {
            mine_until(chain, attempts, until);
            sample.push_back(static_cast<double>(chain.difficulty()) /
                             static_cast<double>(attempts * params.interval_seconds));
            until += kStep;
        }
    }
    return samples;
}

/// Returns the standard deviation of the expected interval under steady mining.
double measure_variation(const ledger::Params& params, std::uint64_t runs) {
    const auto last = sample_intervals(params, kRate, runs).back();
    // 80 % of a normal distribution lie within 2.563 standard deviations.
    return (find_quantile(last, 0.9) - find_quantile(last, 0.1)) / 2.563;
}

/// Returns the time after which the median interval stays within the tolerance.
std::string measure_recovery(const ledger::Params& params, std::int64_t attempts,
                             std::uint64_t runs) {
    auto samples = sample_intervals(params, attempts, runs);
    while (!samples.empty() && std::abs(find_quantile(samples.back(), 0.5) - 1) <= kTolerance)
        samples.pop_back();
    if (samples.size() == kSamples) return "never";
    return fmt::format("{} s", samples.size() * (kStep / kSecond));
}

/// A miner with a tenth of the hash rate works for a day, but only while the difficulty is low.
/// Returns its blocks per attempt, divided by those of the others.
double simulate_occasional_miner(DifficultyModel chain) {
    constexpr std::int64_t kOwnRate = kRate / 9;
    constexpr std::int64_t kDay = 24 * kHour;
    const auto end = chain.now() + kDay;
    std::int64_t mining_time = 0;
    std::array<double, 2> blocks{};
    while (chain.now() < end) {
        const bool is_mining = chain.difficulty() < kFirstDifficulty;
        const auto from = chain.now();
        const auto block = chain.mine({{kRate}, {is_mining ? kOwnRate : 0}}, end);
        if (is_mining) mining_time += chain.now() - from;
        if (block) ++blocks.at(block->miners);
    }
    if (mining_time == 0) return 1;
    return blocks[1] / static_cast<double>(mining_time * kOwnRate) /
           (blocks[0] / static_cast<double>(kDay * kRate));
}

double measure_gain(const ledger::Params& params, std::uint64_t runs) {
    Runs gains;
    for (std::uint64_t seed = 1; seed <= runs; ++seed)
        gains.push_back(simulate_occasional_miner(make_steady_chain(params, seed)) - 1);
    return find_quantile(gains, 0.5);
}

}  // namespace

int main(int argc, char** argv) {
    const bool is_once = argc > 1 && std::string_view{argv[1]} == "--once";
    const auto runs = is_once ? 1 : kRuns;
    fmt::print("half-life  gap_max  variation  hash rate x10  hash rate /10  occasional miner\n");
    for (const std::int64_t half_life : {300, 100})
        for (const std::int64_t gap_max : {12, 6, 4, 3, 2}) {
            ledger::Params params;
            params.half_life_seconds = half_life;
            params.gap_max = gap_max;
            params.difficulty_min = kFirstDifficulty / 16;
            fmt::print("{:7} s{:9}{:9.1f} %{:>15}{:>15}{:+16.1f} %\n", half_life, gap_max,
                       100 * measure_variation(params, runs),
                       measure_recovery(params, 10 * kRate, runs),
                       measure_recovery(params, kRate / 10, runs),
                       100 * measure_gain(params, is_once ? 1 : kGainRuns));
        }
}
