// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstdint>

namespace base {

/// Limits a rate, as a token bucket: it fills with `per_second` units per second up to `burst`
/// units, and starts full.  The caller passes the time in milliseconds of any clock.  If that clock
/// goes back, the bucket does not fill until it has caught up.
class Bucket {
  public:
    /// Requires: `per_second` and `burst` are from 1 to 10^9.
    Bucket(std::int64_t per_second, std::int64_t burst, std::int64_t now_ms)
        : per_second_{per_second}, full_{burst * 1'000}, level_{full_}, filled_ms_{now_ms} {}

    /// Removes `cost` units and returns true.  If there are fewer, removes nothing and returns
    /// false.
    bool take(std::int64_t cost, std::int64_t now_ms) {
        level_ = level(now_ms);
        filled_ms_ = std::max(filled_ms_, now_ms);
        if (level_ < cost * 1'000) return false;
        level_ -= cost * 1'000;
        return true;
    }
    /// Removes `cost` units even if there are fewer, for a cost that is known only afterwards.  The
    /// debt is at most `burst`.
    void overdraw(std::int64_t cost, std::int64_t now_ms) {
        const auto most = 2 * full_ / 1'000;  // from a full bucket to the largest debt
        level_ = std::max(level(now_ms) - std::min(cost, most) * 1'000, -full_);
        filled_ms_ = std::max(filled_ms_, now_ms);
    }
    /// Returns the milliseconds until `cost` units are available if nothing else is removed.
    /// Requires: `cost` is at most `burst`.
    [[nodiscard]] std::int64_t wait_ms(std::int64_t cost, std::int64_t now_ms) const {
        const auto missing = std::max<std::int64_t>(cost * 1'000 - level(now_ms), 0);
        return (missing + per_second_ - 1) / per_second_;
    }
    [[nodiscard]] bool full(std::int64_t now_ms) const { return level(now_ms) == full_; }

  private:
    [[nodiscard]] std::int64_t level(std::int64_t now_ms) const {
        const auto passed = std::max<std::int64_t>(now_ms - filled_ms_, 0);
        // In a millisecond, `per_second_` thousandths of a unit flow in.  `enough` milliseconds
        // fill the bucket; the limit prevents an overflow.
        const auto enough = (full_ - level_) / per_second_ + 1;
        return std::min(full_, level_ + std::min(passed, enough) * per_second_);
    }

    std::int64_t per_second_;
    std::int64_t full_;   // thousandths of a unit
    std::int64_t level_;  // thousandths of a unit
    std::int64_t filled_ms_;
};

}  // namespace base
