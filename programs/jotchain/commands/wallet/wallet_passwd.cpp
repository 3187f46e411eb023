// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/wallet/passphrase_change.hpp"
#include "wallet/key_file.hpp"

namespace programs {

using namespace client;

void add_wallet_passwd(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "wallet passwd",
         .summary = "Change the passphrase of the wallet.",
         .details = "private.jwe and previous.jwe get the new passphrase in the same step, and a "
                    "new recovery sheet replaces the old one. After a crash, either all files have "
                    "the old passphrase or all have the new one. A running node needs the new one "
                    "at its next start.",
         .example = "jotchain wallet passwd"});
    auto& options = command.make_options<PassphraseChangeOptions>();
    add_passphrase_change_options(command, options);
    command.set_action([&options] {
        const auto paths = find_encrypted_files(options.common);
        const auto opened = decrypt_file(paths.front(), wallet::read_key_file(paths.front()),
                                         given_passphrase(options.common));
        change_passphrase(options, paths, *opened);
    });
}

}  // namespace programs
