// SPDX-License-Identifier: Apache-2.0
// Finds and hashes the files that a user notarises or verifies.  The functions throw UsageError.
#pragma once
#include <string>
#include <vector>

#include "base/hash.hpp"

namespace notary {

struct FileList {
    std::vector<std::string> files;    // sorted
    std::vector<std::string> skipped;  // symbolic links and special files in the folders
};

/// Lists these files, and all files below these folders.  It follows a symbolic link only if it is
/// one of `paths`.  Inside the folders, it ignores the files and folders that are in `ignored`.
FileList list_files(const std::vector<std::string>& paths, const std::vector<std::string>& ignored);

/// Returns the SHA-256 hash of each file, using all cores.  Refuses a file that changes meanwhile.
std::vector<base::Hash> hash_files(const std::vector<std::string>& files);

/// Returns the path as one line of UTF-8.  It is percent-encoded if necessary.
std::string show_path(const std::string& path);

}  // namespace notary
