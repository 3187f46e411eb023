// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "backup/backup_manifest.hpp"
#include "backup/output.hpp"
#include "backup/parts/attempt_lines.hpp"
#include "backup/parts/private_lines.hpp"
#include "backup/parts/read_lines.hpp"
#include "backup/parts/whole_files.hpp"

namespace backup {

/// Says where a backup or an increment ends, and so where the next increment begins.
struct Position {
    base::Time time = {};
    base::Height height = {};
    base::BlockId block = {};  // at this height
    base::Height final = {};   // the blocks up to this one cannot be replaced
    LogPosition values = {};
    ReadsPosition reads = {};
    AttemptsPosition attempts = {};
    FileStamps stamps = {};
};

struct BackupResult {
    BackupManifest manifest;
    std::vector<std::string>
        damaged_files;  // of the data directory; the backup lacks their content
    Position position = {};
};

struct Contents {
    bool has_segments = true;
    bool has_files = true;
    bool has_machine_config = false;
};
/// Returns all that belongs to this data directory.
Contents find_contents(const std::string& home);

/// Copies a data directory to `output`, while its node may run.
BackupResult write_backup(const std::string& home, Output& output, const Contents& contents);

}  // namespace backup
