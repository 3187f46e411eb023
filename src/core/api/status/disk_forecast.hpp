// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <deque>

#include "base/id.hpp"

namespace api {

/// Estimates how fast the free space of a disk shrinks, whichever program uses it.
///
/// It keeps one sample per hour of the last two days, and takes the lower of the rates in their
/// first and second half.  So a single large file, such as a backup or a new base file, is no
/// trend.
class DiskForecast {
  public:
    /// Call this at least once per hour.
    void add(base::Time now, std::int64_t free_bytes);
    /// Returns 0 if the free space does not shrink, or if the samples cover less than six hours.
    [[nodiscard]] std::int64_t bytes_per_day() const;

  private:
    struct Sample {
        base::Time time;
        std::int64_t free_bytes = 0;
    };

    std::deque<Sample> samples_;
};

}  // namespace api
