// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <filesystem>
#include <string>
#include <vector>

namespace wallet {

// Replaces several key files of one directory in one step.
//
// A file system can rename only one file atomically.  So all new contents are first written to one
// file, `keys.journal`.  Before it exists, the old files are valid.  Once it exists, the new ones
// are, and the next process that reads a key file completes the change.

struct Replacement {
    std::string name;      // of a file in the directory; it ends with .jwe
    std::string old_text;  // empty if the file does not exist
    std::string new_text;  // empty to delete the file
};

/// Returns when all new files are on the disk.  They keep their owner.  Throws Error, and changes
/// nothing, if a file no longer has its `old_text`.  Throws std::system_error.
void replace_files(const std::filesystem::path& folder, const std::vector<Replacement>& files);

/// Completes a call of `replace_files` that a crash has interrupted.  Keeps a file that someone has
/// replaced since then, because it may be the only copy of another key.
void finish_replacement(const std::filesystem::path& folder);

}  // namespace wallet
