// SPDX-License-Identifier: Apache-2.0
// The log of reads in backups and increments.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "backup/output.hpp"

namespace backup {

/// The file of the log that the node has written last, and its size.
struct ReadsPosition {
    std::int64_t day = 0;
    std::int64_t bytes = 0;
    bool operator==(const ReadsPosition&) const = default;
};

ReadsPosition find_reads_end(const std::string& home);
/// Writes the complete lines after `from`, and returns where the next increment begins.
ReadsPosition copy_read_lines(const std::string& home, const ReadsPosition& from, Output& output,
                              BackupManifest& manifest);
/// Joins the parts of one day, which can overlap or be missing.
void join_read_lines(const std::vector<std::string>& paths, const Sink& to);

}  // namespace backup
