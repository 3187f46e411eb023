// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <set>
#include <shared_mutex>
#include <vector>

#include "api/status/node_info.hpp"
#include "os/worker.hpp"
#include "read_model/selection.hpp"
#include "read_model/writer.hpp"

namespace read_model {

/// The thread that writes the file.  It makes the file again if it is deleted or damaged, and tries
/// again after any other failure.  Any thread may call the functions.
///
/// A commit rewrites many pages of the indexes, however few blocks it has.  So unless somebody
/// waits, the thread collects blocks for some times as long as the last one took.
class Follower {
  public:
    /// Numbers the tasks of the thread.
    using Ticket = std::uint64_t;
    using ViewPtr = std::shared_ptr<const engine::View>;
    using Warn = std::function<void(const std::string&)>;

    Follower(std::string path, ViewPtr view, Warn warn, std::uint64_t reserve_bytes = 0);

    void follow(ViewPtr view);
    void add_sorting(SortKeysMissing missing);
    /// Requires: the caller has an OpenFile.
    void report_damage(std::string reason);

    [[nodiscard]] Ticket last_ticket() const;
    /// Returns true when this task and all earlier ones are done, and false at the deadline.
    bool wait(Ticket ticket, std::chrono::steady_clock::time_point deadline,
              const std::stop_token& stop) const;

    /// While it exists, the thread does not replace the file.
    struct OpenFile {
        std::shared_lock<std::shared_mutex> lock;
        std::int64_t generation = 0;  // changes when the file is replaced
        /// It returns to the follower, so that the next query finds its statements prepared.
        std::unique_ptr<Database, std::function<void(Database*)>> database;
    };
    /// Throws std::runtime_error if there is no usable file now.
    [[nodiscard]] OpenFile open() const;
    [[nodiscard]] ViewPtr view() const;
    [[nodiscard]] api::ReadModelInfo info() const;

  private:
    os::Worker::Pause run_round(const std::stop_token& stop);
    [[nodiscard]] bool is_awaited() const;
    void work(const std::stop_token& stop);
    void open_writer();
    void keep_reader(std::unique_ptr<Database> database) const;
    void add_task();

    const std::string path_;
    const Warn warn_;
    const std::uint64_t reserve_bytes_;
    std::optional<Writer> writer_;                         // of the thread
    std::chrono::steady_clock::time_point collect_until_;  // likewise
    /// The last connection deletes the log and its index, and a full disk would not give their
    /// space back.  So this one stays open while the writer is replaced after a failure.
    std::optional<Database> idle_reader_;

    mutable std::shared_mutex file_mutex_;
    std::int64_t generation_ = 0;  // guarded by file_mutex_

    mutable std::mutex mutex_;  // guards the rest
    mutable std::condition_variable_any task_done_;
    mutable std::vector<std::unique_ptr<Database>> free_readers_;
    ViewPtr view_;
    std::set<SortKeysMissing> sortings_;
    std::string damage_;
    Ticket last_ticket_ = 1;
    Ticket done_ = 0;
    mutable Ticket awaited_ = 0;  // the highest argument of `wait`
    api::ReadModelInfo info_{true, {-1}, {}};

    mutable os::Worker worker_;
};

}  // namespace read_model
