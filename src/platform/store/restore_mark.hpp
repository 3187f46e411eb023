// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>

#include "engine/consensus/voter.hpp"
#include "store/data_dir.hpp"

namespace store {

// `restored.json` says that the data directory comes from a backup, and that the operator has
// confirmed that the old node is gone.  It has the highest vote of this wallet that the node has
// found since.  The node deletes it at the end of the engine::VoteRecovery.

inline constexpr const char* kRestoreMarkFile = "restored.json";

/// Returns nullopt if there is no file.  A damaged file counts as one without a vote.
std::optional<engine::VoteMemory> read_restore_mark(const DataDir& dir);
void write_restore_mark(const DataDir& dir, const engine::VoteMemory& found);

}  // namespace store
