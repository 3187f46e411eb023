// SPDX-License-Identifier: Apache-2.0
// jotchain-bench-difficulty prints how the difficulty follows the hash rate (bench/README.md).
// With the name of an SVG file as argument, it draws the charts instead.  The seeds are fixed, so
// the figures are the same on every machine.
#include <fmt/core.h>

#include <algorithm>
#include <cmath>
#include <fstream>

#include "bench/difficulty/chart.hpp"
#include "bench/difficulty/study.hpp"

namespace bench {

namespace {

constexpr int kRuns = 501;
constexpr double kTolerance = 0.15;  // the aim: an interval within 15 % of the target

double median(const std::vector<Run>& runs, const std::function<double(const Run&)>& value) {
    return quantile(runs, 0.5, value);
}

/// Returns the expected interval at this second as a multiple of the target.
double interval_at(const std::vector<Run>& runs, std::int64_t second, double share = 0.5) {
    return quantile(runs, share, [&](const Run& run) {
        return run.intervals.at(static_cast<std::size_t>(second / kStep));
    });
}

std::string interval_range_at(const std::vector<Run>& runs, std::int64_t second) {
    return fmt::format("{:.2f}-{:.2f}", interval_at(runs, second, 0.1),
                       interval_at(runs, second, 0.9));
}

/// Returns the mean interval between the blocks of all runs, as a multiple of the target.
double observed_interval(const std::vector<Run>& runs, std::int64_t from, std::int64_t to,
                         std::int64_t target) {
    double blocks = 0;
    for (const auto& run : runs)
        for (const double time : run.block_times)
            if (time >= static_cast<double>(from) && time < static_cast<double>(to)) ++blocks;
    return static_cast<double>((to - from) * static_cast<std::int64_t>(runs.size())) / blocks /
           static_cast<double>(target);
}

/// Returns the time after which the median interval stays within the tolerance.
std::string recovery_time(const std::vector<Run>& runs) {
    std::int64_t time = 0;
    for (std::int64_t at = 0; at <= kWatched; at += kStep)
        if (std::abs(interval_at(runs, at) - 1) > kTolerance) time = at + kStep;
    return time > kWatched ? "never" : fmt::format("{} s", time);
}

void print_disturbances(const ledger::Params& params) {
    const auto half_life = params.half_life_seconds;
    fmt::print("\nExpected intervals after a disturbance, as multiples of the target of {} s.  "
               "Medians of {} runs.\nHalf-life {} s, gap_max {}.\n",
               params.interval_seconds, kRuns, half_life, params.gap_max);
    fmt::print("{:<28}{:>8}{:>8}{:>14}{:>10}{:>13}{:>8}\n", "disturbance", "at once", "10 min",
               "10 to 90 %", "observed", "within 15 %", "4 h");
    for (const auto& scenario : scenarios()) {
        const auto runs = run_all(scenario, params, kRuns);
        const double interval = interval_at(runs, 2 * half_life);
        std::string note = std::abs(interval - 1) <= kTolerance ? "" : "  aim missed";
        if (median(runs, [](const Run& run) { return run.ends_at_minimum ? 1 : 0; }) > 0)
            note += "  ends at difficulty_min";
        const double advantage = median(runs, [](const Run& run) { return run.advantage; });
        if (advantage != 1)
            note += fmt::format("  {:+.1f} % blocks for the work", 100 * (advantage - 1));
        fmt::print("{:<28}{:>8.2f}{:>8.2f}{:>14}{:>10.2f}{:>13}{:>8.2f}{}\n", scenario.name,
                   interval_at(runs, 0), interval, interval_range_at(runs, 2 * half_life),
                   observed_interval(runs, 2 * half_life, 3 * half_life, params.interval_seconds),
                   recovery_time(runs), interval_at(runs, kWatched), note);
    }
}

/// Compares other values of `half_life_seconds` and `gap_max`.
void print_parameters() {
    fmt::print("\nOther parameters.  Medians of 101 runs.\n"
               "interval, variation: under steady mining, as shares of the target\n"
               "x10, /10: time until the interval is right again after a change of the hash rate\n"
               "1/2, 1/10, times: advantage of an occasional miner, and of late times\n"
               "empty, 10 min, 30 s: difficulty after empty blocks, or after a day with one "
               "transaction every 10 min or 30 s\n"
               "at min, block, final: in the case of 30 s, blocks at difficulty_min, seconds for a "
               "block, and until final\n");
    fmt::print("{:<12}{:>9}{:>10}{:>9}{:>9}{:>9}{:>9}{:>9}{:>7}{:>8}{:>6}{:>9}{:>7}{:>7}\n",
               "parameters", "interval", "variation", "x10", "/10", "1/2", "1/10", "times", "empty",
               "10 min", "30 s", "at min", "block", "final");
    for (const std::int64_t half_life : {300, 100})
        for (const std::int64_t gap_max : {12, 6, 4, 3, 2}) {
            const auto params = study_params(half_life, gap_max);
            const auto run = [&](Disturbance id) { return run_all(scenario(id), params, 101); };
            const auto advantage = [&](Disturbance id) {
                return 100 * (median(run(id), [](const Run& one) { return one.advantage; }) - 1);
            };
            const auto last_difficulty = [](const Run& one) { return one.difficulties.back(); };
            const auto steady = run(Disturbance::none);
            const auto busy = run(Disturbance::transaction_every_30_s);
            // 80 % of a normal distribution lie within 2.563 standard deviations.
            const double deviation =
                (interval_at(steady, kWatched, 0.9) - interval_at(steady, kWatched, 0.1)) / 2.563;
            fmt::print("{:<12}{:>9.2f}{:>9.1f}%{:>9}{:>9}{:>+8.1f}%{:>+8.1f}%{:>+8.1f}%{:>7.2f}"
                       "{:>8.2f}{:>6.2f}{:>8.1f}%{:>7.2f}{:>7.1f}\n",
                       fmt::format("{} s, {}", half_life, gap_max),
                       observed_interval(steady, 0, kWatched, params.interval_seconds),
                       100 * deviation, recovery_time(run(Disturbance::hash_rate_10_times)),
                       recovery_time(run(Disturbance::hash_rate_tenth)),
                       advantage(Disturbance::occasional_miner),
                       advantage(Disturbance::small_occasional_miner),
                       advantage(Disturbance::late_times),
                       median(run(Disturbance::empty_blocks), last_difficulty),
                       median(run(Disturbance::transaction_every_10_min), last_difficulty),
                       median(busy, last_difficulty),
                       100 * median(busy, [](const Run& one) { return one.share_at_minimum; }),
                       median(busy, [](const Run& one) { return one.seconds_per_block; }),
                       median(busy, [](const Run& one) { return one.seconds_to_final; }));
        }
}

/// A new network starts with a difficulty at which one thread needs a second for a block.
void print_new_networks() {
    auto params = study_params(300, 12);
    params.difficulty_min = kRate;
    fmt::print(
        "A new network: blocks in the first 10 s, then expected intervals as multiples of the "
        "target.  Medians of {} runs.\n",
        kRuns);
    fmt::print("{:<20}{:>10}{:>8}{:>8}{:>8}{:>14}{:>8}\n", "mining threads", "blocks", "30 s",
               "60 s", "120 s", "10 to 90 %", "300 s");
    for (const std::int64_t threads : {1, 4, 10, 100}) {
        std::vector<Run> runs;
        for (int number = 1; number <= kRuns; ++number) {
            sim::DifficultyModel chain{params, kRate, static_cast<std::uint64_t>(number)};
            Run run;
            for (std::int64_t at = 0; at <= 300; at += kStep) {
                while (const auto block = chain.mine({{threads * kRate}}, at * sim::kSecond))
                    run.block_times.push_back(static_cast<double>(block->at) / sim::kSecond);
                run.intervals.push_back(
                    static_cast<double>(chain.difficulty()) /
                    static_cast<double>(threads * kRate * params.interval_seconds));
            }
            runs.push_back(std::move(run));
        }
        const auto blocks = median(runs, [](const Run& run) {
            return static_cast<double>(
                std::ranges::count_if(run.block_times, [](double time) { return time < 10; }));
        });
        fmt::print("{:<20}{:>10.0f}{:>8.2f}{:>8.2f}{:>8.2f}{:>14}{:>8.2f}\n", threads, blocks,
                   interval_at(runs, 30), interval_at(runs, 60), interval_at(runs, 120),
                   interval_range_at(runs, 120), interval_at(runs, 300));
    }
}

/// The formula rounds down to 1/65536, which matters if the half-life is long.
void print_long_half_lives() {
    fmt::print("\nMean interval with a long half-life, as a multiple of the target.\n"
               "{:<20}{:>8}\n",
               "half-life", "interval");
    for (const std::int64_t half_life : {300, 3'000, 10'000, 20'000, 86'400, 172'800}) {
        const auto params = study_params(half_life, 12);
        sim::DifficultyModel chain{params, kRate * params.interval_seconds, 1};
        const auto begin = 10 * half_life * sim::kSecond;
        const auto end = 60 * half_life * sim::kSecond;
        double blocks = 0;
        while (const auto block = chain.mine({{kRate}}, end)) blocks += block->at > begin ? 1 : 0;
        fmt::print("{:<20}{:>8.3f}\n", fmt::format("{} s", half_life),
                   static_cast<double>(50 * half_life) / blocks /
                       static_cast<double>(params.interval_seconds));
    }
}

}  // namespace

}  // namespace bench

int main(int argc, char** argv) {
    if (argc == 2) {
        std::ofstream out{argv[1], std::ios::binary};
        out << bench::draw_charts();
        return out.flush() ? 0 : 1;
    }
    bench::print_new_networks();
    bench::print_disturbances(bench::study_params(300, 12));
    bench::print_parameters();
    bench::print_long_half_lives();
}
