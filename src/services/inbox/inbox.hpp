// SPDX-License-Identifier: Apache-2.0
// Keeps the entries of forms until a clerk accepts or rejects them, or until they expire.
#pragma once
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "api/endpoints.hpp"
#include "api/status/node_info.hpp"
#include "base/latest.hpp"
#include "inbox/claims.hpp"
#include "jose/data_keys.hpp"
#include "log/logger.hpp"
#include "os/job_queue.hpp"
#include "os/worker.hpp"

namespace inbox {

/// What the inbox reads of its node.  The references must outlive it.
struct NodeAccess {
    std::string home;
    std::shared_ptr<const jose::DataKeys> keys;  // null: the inbox takes no entries
    const base::Latest<engine::View>& view;
    const base::Latest<api::NodeInfo>& info;
    const logging::Logger& log;
};

struct Contents {
    Entries entries = {};
    std::set<std::string> claimed = {};  // see claims.hpp
};

/// It checks no rights.  Any thread may call it.
class Inbox {
  public:
    explicit Inbox(NodeAccess node);

    /// Gets the number of the entry.
    using OnAdded = std::function<void(std::expected<std::string, Refusal>)>;
    /// Does not block.  Calls `done` on any thread, with a number only if the entry is on the disk.
    /// `contents` has those of its files, by their index.
    void add(NewEntry sent, OnAdded done, std::vector<std::string> contents = {});
    [[nodiscard]] static std::int64_t days_kept() { return kDaysKept; }

    /// Call this with the index of the first transaction that the engine refuses.  It never blocks.
    using Release = std::function<void(std::size_t first)>;
    using OnClaimed = std::function<void(api::SubmitBatch, Release)>;
    /// Decides which of a client's transactions may go to the engine.  The batch ends with a
    /// refusal at the first one whose mark is not acceptable.  Does not block.
    void claim(api::SubmitBatch batch, const OnClaimed& done);

    /// Returns nullopt if the files cannot be read.  It can wait for the disk.
    std::optional<Contents> read();
    /// Returns nullopt if the file is missing, or cannot be read.  It waits for the disk.
    std::optional<std::string> read_file(const Entry& entry, std::int64_t index);
    /// Says what has become of an entry (closed_entries.hpp).  It waits for the disk.
    std::optional<base::Json> find_outcome(const std::string& number);
    /// Deletes those that have no claim, and returns their count, or nullopt if the disk fails.
    /// Throws std::system_error if the disk is full.
    std::optional<std::size_t> reject(const std::set<std::string>& numbers,
                                      const std::string& person);

    /// Waits for nothing.
    [[nodiscard]] api::InboxInfo info() const { return *info_.get(); }
    /// Afterwards, no thread of the inbox calls a `done`.
    void stop();

  private:
    using Task = std::function<void(const engine::View&)>;
    /// Runs the task under the lock, with open files.  Returns false after a failure.
    bool try_with_files(const Task& task, bool throws_if_full = false);
    std::expected<std::string, Refusal> store(const NewEntry& sent,
                                              const std::vector<std::string>& contents);
    [[nodiscard]] bool has_space_for_files(const NewEntry& sent) const;
    /// Returns the flag `is_refused` of the new claim, or null if the transaction needs none.
    using Decision = std::expected<std::shared_ptr<std::atomic<bool>>, api::Response>;
    Decision decide_claim(std::string_view token, const engine::View& node);
    void claim_in_turn(api::SubmitBatch batch, const OnClaimed& done);
    void assign_organisations(const engine::View& node);
    os::Worker::Pause run_round();

    const NodeAccess node_;
    base::Latest<api::InboxInfo> info_;
    std::mutex mutex_;  // guards the next three
    std::optional<EntryFiles> files_;
    std::optional<Claims> claims_;
    std::string last_failure_;
    os::JobQueue jobs_;
    os::Worker worker_;
};

}  // namespace inbox
