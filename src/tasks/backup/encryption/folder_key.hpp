// SPDX-License-Identifier: Apache-2.0
// The key with which `jotchain backup` encrypts a directory.  A secret *code* follows from the
// content of the node's key file, and a BackupKey from that code, as it does from a recovery code.
// The data directory keeps only the BackupKey, so it can write a backup without the passphrase, but
// open none.  The backup has the key file, which the passphrase opens, and the recovery file, in
// which the sheet finds the passphrase.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "backup/backup_key.hpp"
#include "client/wallets/passphrases.hpp"
#include "client/wallets/wallet_location.hpp"

namespace backup {

struct KeyFile {
    const char* name = nullptr;
    std::string text;
};

/// Returns wallet.jwe of a data directory or of a backup, or private.jwe if the wallet is in an
/// HSM.  Returns nullopt if there is none, or if its owner has never seen the passphrase.
std::optional<KeyFile> find_key_file(const std::string& folder);
/// `plaintext` is that of the key file.  The caller must wipe the result.
std::string derive_folder_code(std::string_view plaintext);

struct FolderKey {
    BackupKey key;
    KeyFile file;  // from which it follows
};

/// Returns nullopt without a key file.  It needs the passphrase only if the stored key is missing
/// or belongs to another key file, and then stores it.  Throws RefusedError.
std::optional<FolderKey> request_folder_key(const client::WalletLocation& location);
/// Stores the key, unless it is there, the passphrase is null or another one, or the disk is full.
/// Call this whenever the key file is written or a node opens it.
void update_folder_key(const std::string& home, const client::Passphrase& passphrase);

}  // namespace backup
