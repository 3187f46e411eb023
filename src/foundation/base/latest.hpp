// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <mutex>
#include <utility>

namespace base {

/// Gives other threads the latest snapshot of a thread's data.  Snapshots are immutable.  `get`
/// returns null before the first `set`.  Any thread may call both functions.
template <class Snapshot>
class Latest {
  public:
    [[nodiscard]] std::shared_ptr<const Snapshot> get() const {
        const std::scoped_lock lock{mutex_};
        return snapshot_;
    }
    void set(std::shared_ptr<const Snapshot> snapshot) {
        const std::scoped_lock lock{mutex_};
        snapshot_.swap(snapshot);  // Readers do not wait while the old snapshot is freed.
    }

  private:
    mutable std::mutex mutex_;
    std::shared_ptr<const Snapshot> snapshot_;
};

}  // namespace base
