// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "backup/backup_manifest.hpp"

namespace backup {

struct BackupResult {
    BackupManifest manifest;
    std::vector<std::string>
        damaged_files;  // of the data directory; the backup lacks their content
};

/// Copies a data directory into the empty directory `folder`, while its node may run.  If it
/// throws, it deletes what it has written.
BackupResult write_backup(const std::string& home, const std::string& folder, bool with_segments,
                          bool with_files = true);

}  // namespace backup
