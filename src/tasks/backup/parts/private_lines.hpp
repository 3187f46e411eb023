// SPDX-License-Identifier: Apache-2.0
// How backups read `private.log`, while the node appends to it and overwrites it.
//
// Each line begins with a name for its value, and each deletion appends a line with that name.  So
// the lines behind an offset are all changes since then, and finding them needs no key and no
// index.
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "backup/output.hpp"
#include "os/file.hpp"

namespace backup {

/// Says how far a backup has read the log.  Its last seal tells this log from one that has replaced
/// it (private_data/store.hpp).
struct LogPosition {
    std::int64_t end = 0;
    std::int64_t seal_offset = 0;
    std::string seal = {};

    [[nodiscard]] bool fits(const os::File& log) const;
};

enum class Deletions : std::uint8_t { omit, copy };
/// Copies the intact lines from this position to the latest end, and moves the position there.
/// Returns false if one of the lines was erased.
bool copy_private_lines(const os::File& log, LogPosition& from, Deletions deletions,
                        const Sink& to);
/// Returns true if the node has compacted its log, and so appends to another file.
bool is_replaced(const os::File& log, const std::string& home);
/// Returns true if a value or a deletion follows this position.
bool has_private_changes(const os::File& log, const LogPosition& from);

/// Joins such copies to one log.  It leaves out each value that a later line deletes, and skips
/// paths that do not exist.
void join_private_lines(const std::vector<std::string>& paths, const Sink& to);

}  // namespace backup
