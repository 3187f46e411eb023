// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace client {

// Operators run commands as root in the data directory of the service.  An attacker who controls
// the node can put symbolic links there, and root must not follow them to other files.

/// If root runs the command for the data directory of another user, the process permanently becomes
/// this user.  Returns the path under which it can still reach the directory.
std::string become_owner_of(const std::string& home);

/// Throws RefusedError if root has opened a file that lies outside the data directory of another
/// user, and does not belong to this user.  `path` is for the message.
void refuse_foreign_file(const std::string& home, int descriptor, const std::string& path);

}  // namespace client
