// SPDX-License-Identifier: Apache-2.0
// Copies private values and attached files, while the node adds and erases them.
//
// A backup must have each one that its blocks name, unless these blocks also erase it.  The node
// stores one before the block that names it, and deletes it after the block that erases it.  So the
// backup chooses its last block, and then takes what the node has.  If anything may have vanished
// between these two steps, it repeats both.  Only the first round takes long.
#pragma once

#include <array>
#include <filesystem>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "attachments/file_folder.hpp"
#include "backup/parts/private_lines.hpp"

namespace backup {

using FileNames = std::set<std::string>;

/// Finds the attached files that a backup lacks.  It lists only the subfolders that have changed.
class NewAttachments {
  public:
    explicit NewAttachments(const std::string& home) : folder_{home} {}

    /// Requires: `known` has all the names that it had in earlier calls.
    [[nodiscard]] FileNames find(const FileNames& known);

  private:
    struct Subfolder {
        std::optional<std::filesystem::file_time_type> changed;
        bool is_known = false;
    };

    attachments::FileFolder folder_;
    std::array<Subfolder, attachments::kSubfolders> subfolders_;
};

struct ErasableData {
    std::string home;
    LogPosition from;  // it counts only if it fits the log
    Deletions deletions;
    std::function<void()> choose_blocks;    // the last call counts
    std::function<FileNames()> find_files;  // returns those that are not copied yet
    std::function<void(const std::string& name, const os::File&)> copy_file;
};

/// Returns how far it has read `private.log`.  Throws RefusedError if no round is undisturbed.
LogPosition copy_erasable_data(const ErasableData& data, Output& output, BackupManifest& manifest);

}  // namespace backup
