// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <utility>
#include <vector>

#include "api/records/read_notes.hpp"
#include "api/status/node_info.hpp"
#include "base/id.hpp"
#include "base/json.hpp"
#include "os/file.hpp"
#include "read_log/gaps.hpp"

namespace read_log {

// These take the place of the id of a wallet.
inline constexpr const char* kOperator = "operator";
inline constexpr const char* kVisitor = "visitor";  // has the key of a file, but no login

/// Appends to the log of reads.  Any thread may call it.
class LogWriter {
  public:
    explicit LogWriter(std::string home) : home_{std::move(home)} {}

    /// Notes a gap since the last line after a restore, or if the node could not write when it
    /// ended.  Call it before `record`.  It does not throw for a log that it cannot read.
    void resume(base::Time now, bool is_restored = false);

    /// Returns when the lines would survive a kill, but does not wait for the disk.  It counts a
    /// failure, and does not throw.
    void record(api::ReadNotes& notes, const std::string& wallet, std::string_view way,
                base::Time now);
    /// Records the pending gap, and waits for the disk.  Throws std::system_error.
    void flush(base::Time now);

    /// Returns the gap that has no line yet.
    [[nodiscard]] std::optional<Gap> find_pending_gap() const;
    [[nodiscard]] api::ReadLogInfo info() const { return {unrecorded_, is_failing_}; }

  private:
    void follow_files(api::ReadNotes& notes);
    std::string write_new_lines(base::Json line, std::vector<std::string> keys, base::Time now);
    void append_pending_gap(base::Time now);
    void append(std::string_view lines, base::Time now);

    const std::string home_;
    std::atomic<std::int64_t> unrecorded_ = 0;
    std::atomic<bool> is_failing_ = false;
    mutable std::mutex mutex_;  // guards the rest
    std::optional<Gap> pending_;
    std::int64_t slot_ = 0;
    std::unordered_set<std::size_t> recorded_;  // in this slot: hashes of a line with one key
    /// A download names no record, so the writer remembers where the keys of files came from.
    std::map<std::string, api::ReadNotes::Cell> files_;
    std::map<std::int64_t, os::File> unsynced_;  // by day
};

/// Records that the log can lack all reads since its last line.  Call it once for each restore,
/// before the node answers.  If the disk is full, `LogWriter::resume` finds the gap later.
void record_restore(const std::string& home, base::Time now);

}  // namespace read_log
