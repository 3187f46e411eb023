// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "backup/encryption/sealed_folder.hpp"
#include "client/wallets/wallet_location.hpp"

namespace backup {

/// Checks both directories, writes the backup, and lets the node know that its keys have one.  It
/// is encrypted if `request_folder_key` finds a key.  Throws UsageError if the data directory has
/// nothing to copy, or if `folder` is inside it or not empty.
WrittenFolder back_up(const client::WalletLocation& location, const std::string& folder,
                      bool with_segments, bool with_files = true);

/// From now on, the node counts the deposits for its own key as copies.
void note_backup_of_data_keys(const std::string& home, base::Time begun);

}  // namespace backup
