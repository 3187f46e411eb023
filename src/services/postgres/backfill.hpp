// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <cstdint>
#include <optional>

#include "base/id.hpp"

namespace postgres {

/// Measures how far a backfill is.  The estimate assumes that the remaining blocks are as large as
/// those so far.
class BackfillProgress {
  public:
    using Clock = std::chrono::steady_clock;

    /// `height` is that of the cursor.
    BackfillProgress(base::Height height, Clock::time_point now) : first_{height}, start_{now} {}

    struct Report {
        std::int64_t percent = 0;
        std::int64_t seconds_left = 0;
    };
    /// Returns a report after the first commit, and then at most one in five seconds.
    std::optional<Report> report(base::Height height, base::Height goal, Clock::time_point now) {
        if (height <= first_ || height >= goal || now < next_report_) return std::nullopt;
        next_report_ = now + std::chrono::seconds{5};
        const auto per_block = std::chrono::duration<double>{now - start_}.count() /
                               static_cast<double>(height.value - first_.value);
        const auto left = per_block * static_cast<double>(goal.value - height.value);
        return Report{100 * height.value / goal.value, static_cast<std::int64_t>(left) + 1};
    }

  private:
    base::Height first_;
    Clock::time_point start_;
    Clock::time_point next_report_;
};

}  // namespace postgres
