// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <optional>
#include <string>

#include "backup/increments.hpp"
#include "backup/lines.hpp"
#include "backup/output_folder.hpp"
#include "backup/repository.hpp"

namespace backup {

struct IncrementSource {
    Increments series = {};  // see `find_continuation`
    std::function<Source(const Increment&)> open = {};
    /// Throws if the place does not answer, so that a lost connection is not taken for damage.
    std::function<void()> require_place = [] {};
    bool has_earlier_base = false;  // than the backup to which they are applied
};

/// Applies the newest path that can be read to the files of a backup in `output`.  Advances the
/// time and the height of the manifest, whose checksums then no longer hold for the two logs.
/// Returns the time of the newest increment if that could not be applied.
std::optional<base::Time> apply_increments(const IncrementSource& source, OutputFolder& output,
                                           BackupManifest& manifest);

struct UnpackedBackup {
    BackupManifest manifest;
    bool is_damaged = false;   // as in Snapshot
    std::string warning = {};  // about increments that could not be applied
};
/// Writes one of the backups to `output`, with its increments up to the end of `day` unless that is
/// empty.  If its writer was interrupted, takes the backup before it.  Throws RefusedError.
UnpackedBackup unpack_backup(const Repository& repository, const Snapshots& backups,
                             const Snapshot& chosen, const std::string& day, OutputFolder& output);

/// Returns the end of the line with this number, from 1.  Returns nullopt if the place has only one
/// line and the number is 0.  Otherwise throws UsageError, which names the last block of each line.
std::optional<LineEnd> choose_line(const Repository& repository, const Snapshots& backups,
                                   const std::string& day, std::int64_t number);
/// Writes exactly that backup and those increments to `output`.  Throws RefusedError.
UnpackedBackup unpack_line(const Repository& repository, const LineEnd& line, OutputFolder& output);

}  // namespace backup
