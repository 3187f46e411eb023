// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <cstdint>
#include <memory>

namespace base {

/// Counts expensive steps, so that a test can limit them without a clock.  Copies share the count,
/// and any thread may add to it.
class WorkCounter {
  public:
    WorkCounter() = default;
    // A move would leave an object that cannot count.
    WorkCounter(const WorkCounter&) = default;
    WorkCounter& operator=(const WorkCounter&) = default;

    void add() const { count_->fetch_add(1, std::memory_order_relaxed); }
    [[nodiscard]] std::int64_t count() const { return count_->load(std::memory_order_relaxed); }

  private:
    std::shared_ptr<std::atomic<std::int64_t>> count_ =
        std::make_shared<std::atomic<std::int64_t>>();
};

}  // namespace base
