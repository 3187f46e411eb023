// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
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

namespace read_log {

// These take the place of the id of a wallet.
inline constexpr const char* kOperator = "operator";
inline constexpr const char* kVisitor = "visitor";  // has the key of a file, but no login

/// Appends to the log of reads.  Any thread may call it.
class LogWriter {
  public:
    explicit LogWriter(std::string home) : home_{std::move(home)} {}

    /// Returns when the lines would survive a kill, but does not wait for the disk.  It counts a
    /// failure, and does not throw.
    void record(api::ReadNotes& notes, const std::string& wallet, std::string_view way,
                base::Time now);
    /// Records the number of failures, and waits for the disk.  Throws std::system_error.
    void flush(base::Time now);

    /// The failures of which the files know nothing yet.
    [[nodiscard]] std::int64_t count_pending() const { return pending_; }
    [[nodiscard]] api::ReadLogInfo info() const { return {unrecorded_, pending_ > 0}; }

  private:
    void follow_files(api::ReadNotes& notes);
    std::string write_new_lines(base::Json line, const std::vector<std::string>& keys,
                                base::Time now);
    void append(std::string_view lines, base::Time now);

    const std::string home_;
    std::atomic<std::int64_t> unrecorded_ = 0;
    std::atomic<std::int64_t> pending_ = 0;
    std::mutex mutex_;  // guards the rest
    std::int64_t slot_ = 0;
    std::unordered_set<std::size_t> recorded_;  // in this slot: hashes of a line with one key
    /// A download names no record, so the writer remembers where the keys of files came from.
    std::map<std::string, api::ReadNotes::Cell> files_;
    std::map<std::int64_t, os::File> unsynced_;  // by day
};

}  // namespace read_log
