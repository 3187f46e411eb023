// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <filesystem>
#include <string>

#include "cli/command_line.hpp"
#include "client/wallets/passphrases.hpp"
#include "wallet/replace_files.hpp"

namespace programs {

/// Where the recovery sheet goes.  By default, that is stderr: scripts read stdout, and may publish
/// it, because it has only the public key.
struct SheetOptions {
    std::string file;
    bool none = false;
};
void add_sheet_options(cli::Command& command, SheetOptions& options);
/// Throws UsageError if the user expects a sheet in a file.
void refuse_sheet_for_hsm(const SheetOptions& options);

/// A new recovery code for a passphrase.
class RecoverySheet {
  public:
    /// Writes the file of --recovery-sheet, so that a wrong path ends the command before a key file
    /// changes.  The destructor deletes this file unless `print` was called.
    RecoverySheet(const SheetOptions& options, const std::filesystem::path& key_file);
    ~RecoverySheet();
    RecoverySheet(const RecoverySheet&) = delete;
    RecoverySheet& operator=(const RecoverySheet&) = delete;

    /// The change that makes this sheet valid, and the old one invalid.  With --no-recovery-sheet,
    /// it deletes the recovery file.
    [[nodiscard]] wallet::Replacement make_replacement(const client::Passphrase& passphrase) const;
    /// Call this when the replacement is on the disk.
    void print();
    /// Does both, for a new wallet.
    void save_and_print(const client::Passphrase& passphrase);

  private:
    [[nodiscard]] std::string make_text() const;

    SheetOptions options_;
    std::filesystem::path key_file_;
    jose::Secret code_;
    bool is_valid_ = false;
};

}  // namespace programs
