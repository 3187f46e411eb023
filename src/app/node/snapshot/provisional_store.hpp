// SPDX-License-Identifier: Apache-2.0
// The end of the provisional store in `snapshot/`.  Deleting a folder is not atomic.  So the node
// first marks the store as obsolete, and deletes it when it opens its files the next time.
#pragma once
#include <optional>

#include "api/status/node_info.hpp"
#include "disk/disk.hpp"

namespace node {

/// While this file exists, a node looks for a snapshot although it has blocks.
inline constexpr const char* kSnapshotWantedFile = "snapshot.wanted";

/// From now on, the node starts on its ordinary store.
void retire_provisional_store(disk::Disk& disk);
/// Also makes the node look for another snapshot.
void discard_damaged_snapshot(disk::Disk& disk);
/// Deletes the provisional store if it is obsolete.  Requires: it is not open.
void delete_obsolete_store(disk::Disk& disk);

void write_invalid_block(disk::Disk& disk, const api::InvalidOldBlock& block);
/// Returns nullopt if the file is missing or damaged.  The validation then finds the block again.
std::optional<api::InvalidOldBlock> read_invalid_block(disk::Disk& disk);

}  // namespace node
