// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "disk/disk.hpp"

namespace private_data {

/// Says where a line is.
struct Line {
    std::uint64_t offset = 0;
    std::uint64_t length = 0;  // without the newline

    [[nodiscard]] std::uint64_t end() const { return offset + length + 1; }
    bool operator==(const Line&) const = default;
};

/// A file of lines.  New lines are appended, and old ones are overwritten with spaces, so that
/// their text does not remain in the file.  Changes wait in memory until `write`.
///
/// After a crash during `write`, a line can have zeros or spaces in place of a part of its text.
class ErasableLog {
  public:
    /// Creates the file if it does not exist.
    ErasableLog(disk::Disk& disk, const std::string& path);

    /// Any thread may read the written lines from this file.
    [[nodiscard]] std::shared_ptr<const disk::File> file() const { return file_; }
    /// Includes the lines that wait.
    [[nodiscard]] std::uint64_t size() const { return written_ + appended_.size(); }
    [[nodiscard]] std::string read(const Line& line) const;
    /// Visits the complete lines of the file from this offset on, until the visitor returns false.
    /// Returns the end of the last one.
    std::uint64_t for_each(std::uint64_t offset,
                           const std::function<bool(const Line&, std::string_view)>& visit) const;
    /// Drops what follows the last complete line.  Requires: no line waits.
    void truncate(std::uint64_t size);

    Line append(std::string_view text);
    void erase(const Line& line) { erased_.push_back(line); }
    [[nodiscard]] bool has_changes() const { return !appended_.empty() || !erased_.empty(); }
    /// Returns when the changes are on the disk.  If the disk was full, the call can be repeated.
    void write();

  private:
    std::shared_ptr<disk::File> file_;
    std::uint64_t written_ = 0;
    std::string appended_;
    std::vector<Line> erased_;
};

}  // namespace private_data
