// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "sim/difficulty_model.hpp"

namespace bench {

inline constexpr std::int64_t kRate = 1'000'000;     // attempts per second of the usual miners
inline constexpr std::int64_t kStep = 10;            // seconds between two samples
inline constexpr std::int64_t kWatched = 4 * 3'600;  // seconds after the disturbance

/// What was measured in one run.
struct Run {
    // After the disturbance:
    std::vector<double> intervals;    // expected interval / target, every kStep seconds
    std::vector<double> block_times;  // seconds since the end of the disturbance
    bool ends_at_minimum = false;     // the difficulty is `difficulty_min` at the end
    // During the disturbance, if it has such values:
    std::vector<double> difficulties;  // as a share of the first one, every ten minutes
    double advantage = 1;              // blocks per attempt of a cheating miner / of the others
    double seconds_per_block = 0;      // without the time in which nobody mined
    double seconds_to_final = 0;       // from a transaction to the last block that it needs
    double share_at_minimum = 0;       // of the blocks
};

enum class Disturbance {
    none,
    hash_rate_10_times,
    hash_rate_tenth,
    hash_rate_hundredth,
    occasional_miner,
    small_occasional_miner,
    late_times,
    pause_16_hours,
    pause_weekend,
    transaction_every_30_s,
    transaction_every_10_min,
    empty_blocks,
};

struct Scenario {
    Disturbance id;
    std::string name;
    /// Disturbs a chain that has run steadily for an hour.
    std::function<void(sim::DifficultyModel&, sim::Random&, Run&)> disturb;
    std::vector<sim::Miners> miners;  // after the disturbance
};

const std::vector<Scenario>& scenarios();
const Scenario& scenario(Disturbance id);

/// Runs a scenario with the seeds 1 to `count`.
std::vector<Run> run_all(const Scenario& scenario, const ledger::Params& params, int count);

/// The default parameters, except for these two and `difficulty_min`.
ledger::Params study_params(std::int64_t half_life, std::int64_t gap_max);

/// Returns the value that this share of the runs does not exceed: 0.5 gives the median.
double quantile(const std::vector<Run>& runs, double share,
                const std::function<double(const Run&)>& value);

}  // namespace bench
