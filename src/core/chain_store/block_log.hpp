// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>

#include "disk/disk.hpp"

namespace chain_store {

/// The file `blocks.log`: accepted blocks in the order of their arrival, also those of other
/// branches.  docs/SPEC.md describes the format.  All offsets are logical: they stay the same
/// when older records are dropped.  The log has at most one record in memory.
///
/// After `open`, one thread may append while one other drops or rewrites.  Any thread may read.
class BlockLog {
  public:
    BlockLog(disk::Disk& disk, std::string path);

    struct OpenResult {
        std::int64_t records = 0;           // number of intact records that `read(from)` returns
        std::int64_t unfinished_bytes = 0;  // length of an unfinished last record
        std::int64_t damaged_bytes = 0;     // length of all other unreadable parts
        std::string damaged_copy;           // path under which the damaged file is kept, or empty
    };
    /// Creates the file, or checks and syncs its records from the offset `from`, which is that of
    /// the saved state or 0.  Must be called once, before all other functions.  It removes an
    /// unfinished last record.  A damaged file is kept under another name and replaced by one
    /// without the damaged records, so offsets above `from` can change.
    ///
    /// If `from` does not fit the file, for example because an operator has replaced it, all its
    /// records get new offsets that begin at `from`.  So `read(from)` can return old blocks.
    OpenResult open(std::uint64_t from = 0);

    /// Gets the lines of a block and the offset behind its record.  Returns false to stop.
    using Visitor = std::function<bool(std::string_view lines, std::uint64_t end)>;
    /// Visits the intact records from `from`, or from `begin()` if that is higher, up to the
    /// current end.  The visitor may append and drop.  Returns how many damaged bytes it skipped.
    std::uint64_t read(std::uint64_t from, const Visitor& visit) const;

    /// Appends a block and returns the offset behind its record.  Calls `on_written` when the
    /// operating system has the data, and returns when the data is on the disk.  If it throws
    /// disk::NoSpace, the log is unchanged.  Requires: `lines` ends with a newline.
    std::uint64_t append(std::string_view lines, const std::function<void()>& on_written = {});
    /// Like `append`, but the data is on the disk only after the next `append` or `sync`.  After a
    /// power failure before that, `open` can report these records as damaged.
    std::uint64_t append_unsynced(std::string_view lines);
    /// Any thread may call it.
    void sync();

    /// Drops the records below `offset` by copying the others to a new file.  `append` waits only
    /// for the last megabyte and the rename.  If it throws disk::NoSpace, the log is unchanged.
    /// Requires: `offset` is the end of a record, or not above `begin()`.
    void drop_before(std::uint64_t offset);

    /// Writes a record to the new file and returns the offset behind it.
    using Add = std::function<std::uint64_t(std::string_view lines)>;
    /// Atomically replaces all records by those that `fill` adds.  Their offsets begin at the
    /// current `end()`.  `fill` may read the old records, and `append` waits.  If anything throws,
    /// the log is unchanged.
    void rewrite(const std::function<void(const Add&)>& fill);
    /// Keeps the current file as PATH.damaged-N, and returns that path.
    [[nodiscard]] std::string keep_damaged_file();
    /// Reads the header again.  `rewrite` repairs it.
    [[nodiscard]] bool has_intact_header() const;

    /// The offset of the first record.
    [[nodiscard]] std::uint64_t begin() const { return extent().begin; }
    /// The offset behind the last record.
    [[nodiscard]] std::uint64_t end() const { return extent().end; }

  private:
    /// A file and the offsets that it holds.
    struct Extent {
        std::shared_ptr<disk::File> file;
        std::uint64_t header_bytes = 0;
        std::uint64_t begin = 0;
        std::uint64_t end = 0;

        [[nodiscard]] std::uint64_t position_of(std::uint64_t offset) const {
            return offset - begin + header_bytes;
        }
    };
    class Replacement;

    [[nodiscard]] Extent extent() const;
    void set_extent(Extent extent);
    void open_file();
    [[nodiscard]] bool is_between_records(std::uint64_t offset) const;
    [[nodiscard]] OpenResult check(std::uint64_t from) const;
    void repair(std::uint64_t begin, std::uint64_t checked_from);

    disk::Disk& disk_;
    std::string path_;
    std::mutex write_mutex_;           // held while writing, syncing or replacing the file
    mutable std::mutex extent_mutex_;  // never held while waiting for the disk
    Extent extent_;
};

}  // namespace chain_store
