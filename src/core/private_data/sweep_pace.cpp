// SPDX-License-Identifier: Apache-2.0
#include "private_data/sweep_pace.hpp"

#include <algorithm>
#include <utility>

namespace private_data {

std::size_t SweepPace::choose_items(const Inputs& inputs, base::Time now, std::int64_t stored) {
    constexpr std::int64_t kIdleSweepSeconds = 1'800;
    constexpr std::int64_t kPauseSecondsMax = 60;
    const bool has_slept = now.seconds > std::exchange(last_call_, now).seconds + kPauseSecondsMax;
    // The present sweep has passed some items already.
    if (std::exchange(inputs_, inputs) != inputs || has_slept) fast_sweeps_ = 2;
    if (fast_sweeps_ > 0) return kFastItems;
    return std::clamp(static_cast<std::size_t>((stored / kIdleSweepSeconds) + 1), kIdleItemsMin,
                      kFastItems);
}

void SweepPace::end_sweep() { fast_sweeps_ = std::max(fast_sweeps_ - 1, 0); }

}  // namespace private_data
