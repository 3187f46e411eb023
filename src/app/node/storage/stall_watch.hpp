// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <chrono>
#include <cstdint>
#include <utility>

namespace node {

/// Finds out that another thread hangs, from a counter that this thread raises while it works.
class StallWatch {
  public:
    using Clock = std::chrono::steady_clock;
    static constexpr std::chrono::seconds kSilenceMax{30};

    void look(std::uint64_t progress, Clock::time_point now) {
        // After a longer gap, the whole process may have been suspended.
        constexpr Clock::duration kGapMax = std::chrono::seconds{2};
        silence_ += std::min(now - std::exchange(last_look_, now), kGapMax);
        if (std::exchange(progress_, progress) != progress) silence_ = {};
    }
    /// The time without progress if it has reached kSilenceMax, otherwise 0.
    [[nodiscard]] std::int64_t stalled_seconds() const {
        return silence_ < kSilenceMax ? 0 : silence_ / std::chrono::seconds{1};
    }

  private:
    std::uint64_t progress_ = 0;
    Clock::time_point last_look_;
    Clock::duration silence_{};
};

}  // namespace node
