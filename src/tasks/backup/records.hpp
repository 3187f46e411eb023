// SPDX-License-Identifier: Apache-2.0
// What a data directory knows about the backups that have left its machine.
#pragma once
#include <optional>
#include <string>

#include "api/status/backup_status.hpp"
#include "backup/backup_manifest.hpp"
#include "base/id.hpp"
#include "base/json.hpp"

namespace backup {

/// Returns when the last backup began that has left this machine.  It has the present keys of
/// `private.jwe`.  Any thread may call this, and it does not throw.
std::optional<base::Time> read_last_backup(const std::string& home);
/// Any thread may call this too, and it does not throw.
api::BackupInfo read_backup_info(const std::string& home);

/// The content of the file that `read_last_backup` reads.
base::Json describe_last_backup(const BackupManifest& manifest);
/// Records that this backup has left the machine.  It does not count without the network, or
/// without the keys of private values.  Returns true if it is the latest one that counts.
/// Throws std::system_error.
bool note_backup_elsewhere(const std::string& home, const BackupManifest& manifest);
/// Does the same for a backup that a person keeps, which is a second copy of its private values.
void note_copied_backup(const std::string& home, const BackupManifest& manifest);
/// Records that such a backup has all private values from before this time.
void note_copied_values(const std::string& home, base::Time before);
/// Returns that time.  If the clock was set back, it lowers the time permanently, because the
/// backup lacks the values from now on.  It does not throw.
base::Time update_copied_time(const std::string& home, base::Time now);
/// Remembers that this data directory has made the backup, if the disk allows it.
void note_made_backup(const std::string& home, const BackupManifest& manifest);
/// Records a directory that the operator has copied.  Throws RefusedError if it is the backup of
/// another node, or has earlier key files.  Returns false if it does not count for private values,
/// because a restored copy of the node could have made it.
bool confirm_copied_backup(const std::string& home, const BackupManifest& manifest);

/// Records that the repository at the present place is damaged.
void note_corruption(const std::string& home);
/// Records that all data at the place has passed a check.  After damage, a backup is then due.
void clear_corruption(const std::string& home);

/// Records the end of an attempt to take a backup to the place.
void note_run(const std::string& home, api::BackupProblem problem, base::Time now);
/// Returns true a day after the last attempt, an hour after a failed one, for a new sheet, and if
/// the increments have no base.
bool is_run_due(const std::string& home, base::Time now);

}  // namespace backup
