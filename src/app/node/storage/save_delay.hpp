// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <cstdint>
#include <optional>

namespace node {

/// Decides when final blocks are saved.
///
/// A save takes several syncs, which would delay those of the next blocks and votes.  And a saved
/// block leaves the memory, while a slower peer may still ask for its entries.  The blocks are in
/// `blocks.log` meanwhile, so waiting risks nothing.
class SaveDelay {
  public:
    using Clock = std::chrono::steady_clock;
    static constexpr std::chrono::seconds kTimeMax{1};
    static constexpr std::int64_t kBytesMax = 1 << 20;  // of their text

    void add(std::int64_t bytes, Clock::time_point now) {
        if (!since_) since_ = now;
        bytes_ += bytes;
    }
    /// Returns true if a save is due.  Then it forgets the blocks.
    bool take(Clock::time_point now) {
        if (!since_ || (now < *since_ + kTimeMax && bytes_ < kBytesMax)) return false;
        *this = {};
        return true;
    }

  private:
    std::optional<Clock::time_point> since_;
    std::int64_t bytes_ = 0;
};

}  // namespace node
