// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "backup/backup_manifest.hpp"
#include "backup/output_folder.hpp"
#include "store/data_dir.hpp"

namespace backup {

/// Throws UsageError unless a restore can use this data directory.
void require_empty_home(const std::string& home);

/// An empty data directory that gets the files of a backup.  It is locked meanwhile.  Without
/// `complete`, nothing is restored.
class RestoredHome {
  public:
    explicit RestoredHome(const std::string& home);

    [[nodiscard]] OutputFolder& output() { return output_; }
    /// Requires: `output` has the files of the manifest.
    void complete(const BackupManifest& manifest, bool has_node_wallet);

  private:
    std::string home_;
    store::DataDir dir_;
    OutputFolder output_;
};

inline constexpr const char* kNothingRestored = ". Nothing was restored. Use another backup.";

/// Throws RefusedError, whose text ends with `consequence`, if a file of this backup is missing or
/// does not match the manifest.
void check_files(const std::string& folder, const BackupManifest& manifest,
                 const char* consequence);
/// Throws RefusedError if the files do not fit into the existing directory.
void require_space(const std::string& home, const BackupManifest& manifest);

/// Makes the data directory `home` from the unencrypted backup in `folder`.  Throws RefusedError,
/// and has restored nothing, if a file is missing or does not match the manifest.
///
/// With `has_node_wallet`, the node will look for the earlier votes of its wallet before it votes.
void restore_files(const std::string& folder, const BackupManifest& manifest,
                   const std::string& home, bool has_node_wallet);

}  // namespace backup
