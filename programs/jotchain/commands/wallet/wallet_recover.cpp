// SPDX-License-Identifier: Apache-2.0
#include <filesystem>

#include "client/errors.hpp"
#include "client/wallets/key_files.hpp"
#include "programs/jotchain/commands/wallet/passphrase_change.hpp"
#include "wallet/key_file.hpp"
#include "wallet/recovery_code.hpp"

namespace programs {

using namespace client;

namespace {

struct WalletRecoverOptions {
    PassphraseChangeOptions change;
    std::string code_file;
};

void recover_wallet(const WalletRecoverOptions& options) {
    const auto paths = find_encrypted_files(options.change.common);
    const auto& first = paths.front();
    const auto path = recovery_path(first).string();
    if (!std::filesystem::exists(path))
        throw RefusedError{path + " does not exist, so no recovery code opens this wallet. Restore "
                                  "the file from a backup. If the wallet never had a recovery "
                                  "sheet, see `jotchain wallet set-key --help`."};
    const jose::Secret code{read_recovery_code(options.code_file)};
    auto found = wallet::decrypt_passphrase(wallet::read_key_file(path), code.bytes);
    if (!found)
        throw RefusedError{"This code does not open " + path +
                           ". The sheet is for another wallet or for an earlier passphrase, or the "
                           "file is damaged. Use the newest sheet, or a backup from the time of "
                           "this one."};
    const Passphrase passphrase = std::make_shared<PassphraseText>(std::move(*found));
    const auto opened = try_passphrases(first, wallet::read_key_file(first), {passphrase});
    if (!opened)
        throw RefusedError{"The code opens " + path + ", but the passphrase in it does not open " +
                           first.string() + ". Take both files from the same backup."};
    change_passphrase(options.change, paths, *opened);
}

}  // namespace

void add_wallet_recover(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "wallet recover",
         .summary = "Replace a lost passphrase with the code of the recovery sheet.",
         .details = "The command asks for the code, and then does what `jotchain wallet passwd` "
                    "does. The keys stay the same. A new recovery sheet replaces the old one.",
         .example = "jotchain wallet recover"});
    auto& options = command.make_options<WalletRecoverOptions>();
    add_code_option(command, options.code_file);
    add_passphrase_change_options(command, options.change);
    command.set_action([&options] { recover_wallet(options); });
}

}  // namespace programs
