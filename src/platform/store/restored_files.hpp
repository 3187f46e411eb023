// SPDX-License-Identifier: Apache-2.0
// A restored disk does not know what was ended after its backup.  These functions do what the table
// of node_files.def says for that case.  They throw std::system_error.
#pragma once

#include <string>

namespace store {

/// Deletes the files that end with a restore, and pauses those that need a confirmation.
void end_or_pause_files(const std::string& home);

bool is_paused(const std::string& path);
/// Returns false if the file was not paused.
bool end_pause(const std::string& path);

}  // namespace store
