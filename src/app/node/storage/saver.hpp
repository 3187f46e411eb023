// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <condition_variable>
#include <exception>
#include <functional>
#include <mutex>
#include <thread>

#include "node/storage/store_tasks.hpp"

namespace node {

/// The thread that runs the StoreTasks.  Only the destructor waits for it.
class Saver {
  public:
    /// The thread calls `on_change` when there are results, or the disk has become low or free.
    Saver(StoreTasks tasks, std::function<void()> on_change);

    void save(chain::ValidBlockPtr final);
    void replace(FetchedSegment fetched);
    /// Lets the thread destroy an object.  Freeing many blocks or a deleted file takes long.
    void release(std::shared_ptr<const void> object);
    /// Returns the results since the last call.  Throws the exception that has ended the thread.
    StoreResults take_results();
    [[nodiscard]] api::StorageInfo info() const;
    /// Rises with each operation on the disk and with each round.  An idle thread makes one round
    /// per second.
    [[nodiscard]] std::uint64_t progress() const { return progress_; }

  private:
    struct Requests {
        chain::ValidBlockPtr final;
        std::vector<FetchedSegment> fetched;
        std::vector<std::shared_ptr<const void>> released;
    };

    void run(const std::stop_token& stop);
    void wait_for_requests(const std::stop_token& stop);
    void publish(StoreResults results);

    StoreTasks tasks_;  // belongs to the thread
    std::function<void()> on_change_;
    std::condition_variable_any has_requests_;
    mutable std::mutex mutex_;  // guards the next four members
    Requests requests_;
    StoreResults results_;
    api::StorageInfo info_;
    std::exception_ptr failure_;
    std::atomic<std::uint64_t> progress_{0};
    std::jthread thread_;
};

}  // namespace node
