// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <functional>
#include <future>
#include <optional>
#include <thread>
#include <vector>

#include "api/status/node_info.hpp"
#include "chain_store/history_store.hpp"
#include "node/verifier_threads.hpp"

namespace node {

/// Gives blocks to a HistoryStore on a thread of low priority.  It opens the store again after
/// damage or a full disk.  Only the loop may call the functions.
class HistoryWorker {
  public:
    struct Options {
        chain::ValidBlockPtr genesis;
        chain_store::StoreOptions store;
        std::int64_t disk_reserve = 0;    // bytes that a new base must leave free
        std::function<void()> on_report;  // called on the thread
    };
    /// Returns the block at this height, or nullopt to end the job.  The block must be proven to be
    /// in the final chain.
    using Source = std::function<std::optional<chain::Block>(base::Height)>;
    struct Report {
        /// The newest saved block.  Nullopt if the store must be opened again by an empty job.
        std::optional<chain::BlockSummary> last = {};
        std::optional<api::InvalidOldBlock> failure = {};
        std::string problem = {};  // why the job must be repeated later
    };

    HistoryWorker(disk::Disk& disk, Options options) : disk_{disk}, options_{std::move(options)} {}

    /// Requires: the worker is not busy.
    void start(Source source);
    /// Makes the job end after the current block.
    void interrupt() { thread_.request_stop(); }
    /// Returns true from `start` until `take_report` returns the report.
    [[nodiscard]] bool is_busy() const { return report_.valid(); }
    /// Throws if the machine has failed during the job.
    std::optional<Report> take_report();
    /// Runs a job on the caller's thread.  If it succeeds, also stores blocks that are not final.
    /// Requires: the worker is not busy.
    Report finish(const Source& source, const std::vector<chain::ValidBlockPtr>& not_final);
    [[nodiscard]] base::Height validated() const { return {validated_}; }

  private:
    Report with_store(const std::function<Report()>& job);
    Report validate(const Source& source);
    void write_base(const std::stop_token& stop);

    disk::Disk& disk_;
    const Options options_;
    VerifierThreads verifiers_;                         // they inherit the low priority
    std::unique_ptr<chain_store::HistoryStore> store_;  // the thread owns it during a job
    std::atomic<std::int64_t> validated_ = 0;
    std::future<Report> report_;
    std::jthread thread_;
};

}  // namespace node
