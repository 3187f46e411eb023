// SPDX-License-Identifier: Apache-2.0
// Restores a node from its recovery sheet, with a place or with a downloaded file.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "backup/backup_manifest.hpp"
#include "backup/place.hpp"
#include "client/wallets/passphrases.hpp"

namespace backup {

struct Restored {
    BackupManifest manifest;
    /// Of the wallet.  It is null only for a `day` whose backup belongs to an earlier sheet.
    client::Passphrase passphrase;
    Place place;               // its location is empty for a file
    bool was_damaged = false;  // the node had damaged files when it made the backup
    std::string warning = {};  // about increments that could not be applied
};

/// Which state of a place the user wants.
struct RestorePoint {
    std::string day = {};                   // see `choose_snapshot`
    std::optional<std::int64_t> line = {};  // see `choose_line`
};

/// Returns true for a place and for a file, and false for a directory of `jotchain backup`.  Throws
/// RefusedError for a file that is not a downloaded backup.
bool needs_recovery_code(const std::string& source);

/// Makes the data directory `home`.  Asks for the login of a place, and writes nothing there.  The
/// node goes on with the same sheet and place.  Throws
/// RefusedError and UsageError, and has then restored nothing.
Restored restore_with_code(const std::string& source, const std::string& home,
                           std::string_view code, const RestorePoint& point = {});

}  // namespace backup
