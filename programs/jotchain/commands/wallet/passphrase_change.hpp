// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <filesystem>
#include <string>
#include <vector>

#include "cli/common_options.hpp"
#include "programs/jotchain/commands/wallet/recovery_sheet.hpp"

namespace programs {

// What the commands `wallet passwd` and `wallet recover` share.

struct PassphraseChangeOptions {
    cli::CommonOptions common;
    std::string new_passphrase_file;
    std::string generated_file;
    SheetOptions sheet;
};
void add_passphrase_change_options(cli::Command& command, PassphraseChangeOptions& options);

/// Returns the encrypted files that belong to the wallet.  Throws UsageError if there are none.
std::vector<std::filesystem::path> find_encrypted_files(const cli::CommonOptions& common);

/// Gives these files a new passphrase and a new recovery sheet in one step, and prints the result.
/// `opened` is the first of them.
void change_passphrase(const PassphraseChangeOptions& options,
                       const std::vector<std::filesystem::path>& paths,
                       const client::DecryptedFile& opened);

}  // namespace programs
