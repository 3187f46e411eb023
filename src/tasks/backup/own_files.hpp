// SPDX-License-Identifier: Apache-2.0
// The small files of a data directory that concern its backups.  No backup has them.  Root reads
// them too, and the account of the node can change them, so nothing in them is trusted.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace backup {

inline constexpr const char* kKeyFile = "backup.key";
inline constexpr const char* kFolderKeyFile = "backup.folder_key";
inline constexpr const char* kPlaceFile = "backup.place";
inline constexpr const char* kRunFile = "backup.run";
/// It exists from when a check finds damage at the place until all data there passes one.
inline constexpr const char* kCorruptFile = "backup.corrupt";
/// A backup that a person keeps has all private values from before the time in this file.
inline constexpr const char* kCopiedFile = "backup.copied";
/// The hashes of the last manifests that `jotchain backup` has written for this directory.
inline constexpr const char* kMadeFile = "backup.made";
/// See OwnSteps.
inline constexpr const char* kBackupStepsFile = "backup.step";
inline constexpr const char* kIncrementStepsFile = "backup.increment_step";
/// It exists after the node has stopped without sending its last changes.
inline constexpr const char* kUnsentFile = "backup.unsent";
inline constexpr const char* kUnsentWarning =
    "The last changes have not reached the backups. Before you give up this machine, run `jotchain "
    "backups run`.";
inline constexpr const char* kRunLockFile = "backup.lock";
inline constexpr const char* kTurnLockFile = "backup.turn";
inline constexpr const char* kCacheFolder = "backup.cache";
inline constexpr const char* kSshKeyFile = "backup.ssh";
inline constexpr const char* kSshPublicKeyFile = "backup.ssh.pub";
inline constexpr const char* kSshHostsFile = "backup.hosts";
/// The code of the node's recovery sheet opens this file.
inline constexpr const char* kSheetFile = "wallet.recovery.jwe";

/// Returns nullopt if the file is missing.  Follows no link, and waits for no pipe.  Throws
/// std::runtime_error.
std::optional<std::string> read_own_file(const std::string& home, const char* name);
/// Returns null if the file is missing, or cannot be read.
base::Json read_own_json(const std::string& home, const char* name);
/// Throws std::system_error.
void write_own_json(const std::string& home, const char* name, const base::Json& json);
/// Returns the hex SHA-256 hash of a file, or an empty text if it is missing or cannot be read.
std::string hash_own_file(const std::string& home, const char* name);

}  // namespace backup
