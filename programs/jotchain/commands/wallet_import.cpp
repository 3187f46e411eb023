// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/wallet_files.hpp"
#include "wallet/key_file.hpp"

namespace programs {

namespace {

struct WalletImportOptions {
    CommonOptions common;
    std::string file;
};

void import_wallet(const WalletImportOptions& options) {
    const auto& common = options.common;
    const auto pem = read_text(options.file);
    const auto path = wallet_path(common);
    const auto signer = wallet::import_key_file(path, prepare_new_wallet(common), pem);
    if (!signer && signer.fault() == base::Fault::payload_value)
        throw RefusedError{options.file +
                           " does not contain a usable private RSA key. The file must be in PEM "
                           "format and not encrypted."};
    if (!signer) throw RefusedError{base::Refusal{signer.fault(), options.file}};
    const auto& key = (*signer)->key();
    if (common.json) return print_json(key_document(key));
    print("Created the wallet " + path + " with the key of " + options.file + ".\nid " +
          base::text(key.id()));
}

}  // namespace

void add_wallet_import(CommandLine& line) {
    auto& command = line.add({.name = "wallet import",
                              .summary = "Create a wallet from an existing RSA key.",
                              .example = "jotchain wallet import key.pem"});
    auto& options = command.make_options<WalletImportOptions>();
    command.add_text("file", options.file, "PEM file with the private key, not encrypted")
        .required();
    add_common_options(command, options.common, {.wallet = true});
    command.set_action([&options] { import_wallet(options); });
}

}  // namespace programs
