// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace store {

/// The file `blocks.log`: all accepted blocks in the order of their arrival, also those of other
/// branches.  A record is a line `# LINES BYTES SHA256` followed by the lines of the block, so that
/// `grep` works and all damage is detected.  If the process is killed during `append`, an
/// unfinished last record may remain, which `open` removes.  Not thread-safe.
class BlockLog {
  public:
    explicit BlockLog(std::string path);
    ~BlockLog();
    BlockLog(const BlockLog&) = delete;
    BlockLog& operator=(const BlockLog&) = delete;

    struct OpenResult {
        std::int64_t records = 0;           // number of intact records
        std::int64_t unfinished_bytes = 0;  // length of an unfinished last record
        std::int64_t damaged_bytes = 0;     // length of all other unreadable parts
        std::string damaged_copy;           // path under which the damaged file is kept, or empty
    };
    /// Calls `on_record` with the lines of every intact record, in order.  Must be called once
    /// before `append`.  If the file is damaged, it is kept under another name, and a new file with
    /// the intact records replaces it.  Throws std::system_error.
    OpenResult open(const std::function<void(std::string_view lines)>& on_record);

    /// Appends a block.  Calls `on_written` when the operating system has the data, which a power
    /// failure could still destroy, and returns when the data is on the disk.  Throws
    /// std::system_error and leaves the log unchanged.
    /// Requires: `lines` ends with a newline.
    void append(std::string_view lines, const std::function<void()>& on_written = {});

  private:
    /// Replaces the file by one with only the intact records.  Returns the path under which the
    /// damaged file is kept.
    std::string replace_file(std::string_view damaged, std::string_view intact);

    std::string path_;
    int file_ = -1;
    std::int64_t size_ = 0;
};

}  // namespace store
