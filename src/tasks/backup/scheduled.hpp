// SPDX-License-Identifier: Apache-2.0
// The backups that restic takes to a place.
//
// The account of the node can change all files that describe the place.  So if root calls these
// functions, they act as the owner of the data directory, and restic runs as that owner.  They
// throw RefusedError and UsageError.
#pragma once
#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "api/status/backup_status.hpp"
#include "backup/backup_writer.hpp"
#include "backup/place.hpp"
#include "backup/repository.hpp"
#include "backup/snapshots.hpp"

namespace backup {

/// Opens or creates the repository, and then saves the place.  It can be repeated.  An empty
/// location or domain leaves the saved one.  `code` is that of the present sheet.  It may be empty
/// if the node has its key (backup_key.hpp).
void set_place(const std::string& home, Place place, std::string_view code = {});
/// Throws RefusedError unless this process can read and write the place.
void check_place(const std::string& home);
/// Changes only the time after which backups expire.
void set_days(const std::string& home, std::int64_t days);
/// The node no longer expects backups.  Those at the place remain.
void remove_place(const std::string& home);

struct RunOptions {
    bool only_if_due = false;
    std::chrono::seconds patience = kPatienceDefault;
};
struct RunResult {
    BackupResult backup;
    std::string location;
    std::size_t expired = 0;
    api::BackupProblem problem = api::BackupProblem::none;  // then nothing has expired
};
/// Makes a backup, checks the repository, and then lets old backups expire.  If the place does not
/// take the backup, they expire first.  Records the outcome for the status, also before it throws.
/// Returns nullopt if no backup is due.
std::optional<RunResult> run_backup(const std::string& home, const RunOptions& options = {});

struct RepairResult {
    bool was_damaged = false;
    Snapshots removed = {};
};
/// Checks all data at the place, and repairs it (repair.hpp).  After damage, a backup is due.
RepairResult repair_backups(const std::string& home);
/// Restores the newest backup into a temporary directory.  Records nothing but damage.
BackupManifest try_restore(const std::string& home);

struct StoredBackups {
    Place place;
    Snapshots snapshots;
    std::string sheet;  // the present one
};
StoredBackups list_backups(const std::string& home);

}  // namespace backup
