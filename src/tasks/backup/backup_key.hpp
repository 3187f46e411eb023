// SPDX-License-Identifier: Apache-2.0
// What the node keeps of its recovery code, so that it can make backups that only the sheet opens.
// None of it reveals the code, or opens the wallet.  docs/BEHAVIOUR.md defines the derivation.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "backup/own_files.hpp"
#include "base/json.hpp"
#include "wallet/replace_files.hpp"

namespace backup {

struct BackupKey {
    std::string password;  // of the restic repository
    base::Json recipient;  // the public key for downloads
    /// The passwords of earlier sheets that the repository may still accept, the newest first.
    std::vector<std::string> earlier;
};

BackupKey derive_backup_key(std::string_view code);
/// Reads the members of a stored key.  Returns nullopt if they are damaged.
std::optional<BackupKey> parse_backup_key(const base::Json& json);

std::string derive_password(std::string_view code);
/// The X25519 key that opens downloads.  The caller must wipe it.
std::string derive_private_key(std::string_view code);
/// Returns a short name by which a snapshot refers to its sheet.
std::string name_sheet(std::string_view password);

/// Returns nullopt if the key is missing, is damaged, or belongs to another sheet than the present
/// one.
std::optional<BackupKey> read_backup_key(const std::string& home);

/// Returns the change of the key that belongs to a new recovery file with this text and code.
wallet::Replacement make_key_replacement(const std::string& home, std::string_view sheet_text,
                                         std::string_view code);
/// Makes the key from the code of the present sheet.  Throws RefusedError for any other code.
void adopt_sheet(const std::string& home, std::string_view code);
/// Removes a password from `earlier`.
void forget_password(const std::string& home, const std::string& password);

}  // namespace backup
