// SPDX-License-Identifier: Apache-2.0
// The static user of the node and its backups.
//
// Up to 0.4.0, systemd made up a user.  ssh could not look it up, and from systemd 257 on the files
// belonged to `nobody` outside of the units.  The units still say DynamicUser=yes, and systemd then
// takes the static user.  Without that line, it would move the data directory, which fails for a
// mount point and is not atomic.  So nothing moves, and the units of all releases work together.
#pragma once

namespace hosting {

/// True if the user exists, and owns the data directory.
bool has_account();

/// Creates the user and the data directory, and gives it the files of the directory's earlier
/// owner, with the backups on another disk.  A further call completes one that was interrupted.
/// Throws std::runtime_error, also if this is needed while the node runs.
void prepare_account();

}  // namespace hosting
