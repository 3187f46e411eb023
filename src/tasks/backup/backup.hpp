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

/// From now on, the node counts the deposits for its own key as copies.
void note_backup_of_data_keys(const std::string& home, base::Time begun);

}  // namespace backup
