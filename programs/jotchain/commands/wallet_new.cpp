// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/wallet_files.hpp"
#include "wallet/key_file.hpp"

namespace programs {

namespace {

struct WalletNewOptions {
    CommonOptions common;
    std::string name;
    std::string token_file;
    int bits = wallet::kBitsDefault;
};

void create_wallet(const WalletNewOptions& options) {
    const auto& common = options.common;
    if (!options.name.empty()) check_name(options.name);
    const auto path = wallet_path(common);
    const auto signer = wallet::create_key_file(path, prepare_new_wallet(common), options.bits);
    if (common.wallet.empty()) save_unused_key(common.home, signer->key().id());
    if (!options.name.empty()) save_wallet_name(common, options.name);
    if (!options.token_file.empty())
        write_text(options.token_file, sign_wallet_token(*signer, options.name, nullptr) + '\n');
    if (common.json) return print_json(key_document(signer->key()));
    print(
        "Created the wallet " + path + ".\n" +
        "Make a backup of this file. Without it and its passphrase, nobody can use the wallet.\n" +
        "id " + base::text(signer->key().id()));
}

}  // namespace

void add_wallet_new(CommandLine& line) {
    auto& command =
        line.add({.name = "wallet new",
                  .summary = "Create a wallet.",
                  .details = "A wallet is an RSA key pair. The private key is in a file "
                             "that is encrypted with a passphrase.",
                  .example = "jotchain wallet new --name Alice --token alice.token"});
    auto& options = command.make_options<WalletNewOptions>();
    add_common_options(command, options.common, {.wallet = true});
    const auto name =
        command.add_text("--name NAME", options.name, "name under which networks show the wallet");
    command
        .add_text("--token FILE", options.token_file,
                  "also write a wallet token, with which `jotchain network create` registers the "
                  "wallet in a new network")
        .needs(name);
    command.add_choice("--bits NUMBER", options.bits,
                       {{"2048", 2048}, {"3072", 3072}, {"4096", 4096}},
                       "size of the key: 2048, 3072 or 4096");
    command.set_action([&options] { create_wallet(options); });
}

}  // namespace programs
