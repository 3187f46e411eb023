// SPDX-License-Identifier: Apache-2.0
// Files of a data directory that both the node and the commands use.
#pragma once
#include <string>

namespace store {

inline constexpr const char* kGenesisFile = "registration_blocks.txt";

/// The genesis file of a closed network has only block 0, because anyone can download it.  Its
/// founder writes blocks 1 and 2 to this file, as records of the block log, before the genesis
/// file.
inline constexpr const char* kFirstLogFile = "blocks.log.first";
/// Makes kFirstLogFile the block log, if it exists.  Requires: the genesis file exists.
void adopt_first_log(const std::string& home);

/// This empty file says that a backup has `private.jwe`, which opens the deposits for this node.
inline constexpr const char* kBackedUpFile = "private.backed_up";
/// This one says when the last backup began that has left the machine (backup/records.hpp).
inline constexpr const char* kLastBackupFile = "backup.last";

/// The provisional store in the data directory.  It gets this name when it is complete.
inline constexpr const char* kSnapshotFolder = "snapshot";

}  // namespace store
