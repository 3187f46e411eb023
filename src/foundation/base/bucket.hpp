// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>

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

/// A Bucket for each name, such as an address, in limited memory.
class Buckets {
  public:
    static constexpr std::size_t kNamesMax = 4'096;

    Buckets(std::int64_t per_second, std::int64_t burst) : per_second_{per_second}, burst_{burst} {}

    /// The reference is valid until the next call.
    Bucket& of(const std::string& name, std::int64_t now_ms) {
        if (buckets_.size() >= kNamesMax && !buckets_.contains(name)) make_space(now_ms);
        return buckets_.try_emplace(name, per_second_, burst_, now_ms).first->second;
    }
    [[nodiscard]] std::size_t size() const { return buckets_.size(); }

  private:
    /// Removing a full bucket loses nothing, because a new one is full too.  Others are removed
    /// only if an attacker has thousands of names, and limits per name do not stop such an
    /// attacker.
    void make_space(std::int64_t now_ms) {
        std::erase_if(buckets_, [&](const auto& entry) { return entry.second.full(now_ms); });
        if (buckets_.size() >= kNamesMax / 2) buckets_.clear();
    }

    std::int64_t per_second_;
    std::int64_t burst_;
    std::map<std::string, Bucket> buckets_;
};

}  // namespace base
