// SPDX-License-Identifier: Apache-2.0
// What the commands share that create a wallet.
#pragma once
#include <string>

#include "cli/common_options.hpp"
#include "client/wallets/key_files.hpp"
#include "programs/jotchain/commands/wallet/recovery_sheet.hpp"

namespace programs {

/// Adds the option --generate-passphrase.
cli::Option add_generate_option(cli::Command& command, std::string& file);

/// Creates a wallet with a new key, and its recovery sheet.  If `generated_file` is not empty, the
/// passphrase is random, and is written to this file.
client::UnlockedKey create_file_wallet(const cli::CommonOptions& common,
                                       const SheetOptions& sheet_options,
                                       const std::string& generated_file, int bits);

/// Measures how fast the HSM signs, and prints the result of the command that created the wallet.
void print_hsm_wallet(const cli::CommonOptions& common, jose::Signer& signer);

}  // namespace programs
