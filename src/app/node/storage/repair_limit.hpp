// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <cstdint>
#include <deque>

namespace node {

/// Counts the rebuilds after damage, so that a failing machine does not rebuild without end.
class RepairLimit {
  public:
    static constexpr std::size_t kPerWeekMax = 3;

    /// Returns false if the node has rebuilt its state too often in the last week.
    bool allow(std::chrono::steady_clock::time_point now) {
        std::erase_if(recent_, [&](auto time) { return now - time > std::chrono::weeks{1}; });
        if (recent_.size() == kPerWeekMax) return false;
        recent_.push_back(now);
        ++total_;
        return true;
    }
    [[nodiscard]] std::int64_t total() const { return total_; }

  private:
    std::deque<std::chrono::steady_clock::time_point> recent_;
    std::int64_t total_ = 0;
};

}  // namespace node
