// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "backup/backup_writer.hpp"

namespace backup {

/// Checks both directories, calls `write_backup`, and lets the node know that its keys have a
/// backup.  Throws UsageError if `home` has nothing to copy, or if `folder` is inside it or not
/// empty.
BackupResult back_up(const std::string& home, const std::string& folder, bool with_segments,
                     bool with_files = true);

}  // namespace backup
