// SPDX-License-Identifier: Apache-2.0
// The files of `idempotency/` in backups and increments.  There is one for each write of three
// days, so a backup has them as the lines of one file.
#pragma once

#include <cstdint>
#include <string>

#include "backup/output.hpp"

namespace backup {

/// A backup has all files that were written before the time `since`.  If the clock is set back, a
/// new file can look that old.  The checksum over the times of these files reveals it.
struct AttemptsPosition {
    std::int64_t since = 0;
    std::int64_t checksum = 0;
};

/// Call it after choosing the blocks, because the node writes each file before its transaction.
/// Returns where the next increment begins.
AttemptsPosition copy_attempt_lines(const std::string& home, const AttemptsPosition& from,
                                    Output& output, BackupManifest& manifest);
/// Replaces kAttemptsCopy in a restored directory by its files.  Throws RefusedError.
void unpack_attempt_lines(const std::string& folder);

}  // namespace backup
