// SPDX-License-Identifier: Apache-2.0
// A unit takes no arguments.  So a file tells `jotchain backups run --if-due` to work at once.
#pragma once
#include <string>

namespace backup {

void request_run(const std::string& home);
bool is_run_requested(const std::string& home);

/// Removes the request, and returns true if it calls for a backup.  A node without a network has
/// nothing to back up, so this only checks that it can write to its place.  Throws RefusedError.
bool take_requested_run(const std::string& home);

}  // namespace backup
