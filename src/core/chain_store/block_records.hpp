// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "disk/disk.hpp"

namespace chain_store {

/// Returns the line `# LINES BYTES SHA256` that precedes these lines in `blocks.log`.
std::string make_record_frame(std::string_view lines);

/// Reads the records of `blocks.log` between two positions in the file, and skips damage.
class BlockRecords {
  public:
    BlockRecords(const disk::File& file, std::uint64_t begin, std::uint64_t end)
        : file_{file}, position_{begin}, end_{end} {}

    /// Returns the lines of the next intact record, or nullopt if there is none.
    std::optional<std::string> next();
    /// The position behind the last record that `next` has returned.
    [[nodiscard]] std::uint64_t position() const { return position_; }
    /// The number of unreadable bytes below `position()`.
    [[nodiscard]] std::uint64_t skipped_bytes() const { return skipped_bytes_; }
    /// Returns whether a crash during an append explains the bytes from `position()` to the end.
    [[nodiscard]] bool is_rest_unfinished() const;

  private:
    [[nodiscard]] std::string read(std::uint64_t at, std::uint64_t count) const;
    [[nodiscard]] std::uint64_t find_frame(std::uint64_t from) const;

    const disk::File& file_;
    std::uint64_t position_;
    std::uint64_t end_;
    std::uint64_t skipped_bytes_ = 0;
};

}  // namespace chain_store
