// SPDX-License-Identifier: Apache-2.0
// An encrypted directory of `jotchain backup`.  It has the stream of a downloaded backup, and the
// key files with which folder_key.hpp opens that.  Its manifest lists only these files, because the
// hash of a short secret, such as a password, would give it away.
#pragma once
#include <string>

#include "backup/backup_writer.hpp"
#include "backup/encryption/folder_key.hpp"
#include "backup/output_folder.hpp"

namespace backup {

struct WrittenFolder {
    BackupResult result;   // with the files of the data directory
    BackupManifest outer;  // with those of the folder
};

/// Calls `write_backup`.  Throws RefusedError if the key file changes meanwhile.
WrittenFolder write_sealed_folder(const std::string& home, OutputFolder& folder,
                                  const Contents& contents, const FolderKey& key);

/// Returns the passphrase that the recovery code yields.  Throws RefusedError.
client::Passphrase recover_passphrase(const std::string& folder, std::string_view code);

/// Makes the data directory `home`, and returns the manifest of its files.  Without a passphrase,
/// it asks for one, or for the recovery code.  Throws RefusedError, and has then restored nothing.
BackupManifest restore_sealed_folder(const std::string& folder, const BackupManifest& outer,
                                     const std::string& home, client::Passphrase passphrase);

}  // namespace backup
