// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/files/earlier_output.hpp"
#include "client/wallets/key_files.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/wallet/new_wallet.hpp"
#include "programs/jotchain/commands/wallet/recovery_sheet.hpp"
#include "wallet/key_file.hpp"

namespace programs {

using namespace client;

namespace {

struct WalletNewOptions {
    cli::CommonOptions common;
    std::string name;
    std::string token_file;
    std::string hsm;
    std::string generated_file;
    SheetOptions sheet;
    int bits = wallet::kBitsDefault;
};

std::unique_ptr<jose::Signer> create_wallet_key(const WalletNewOptions& options) {
    const auto& common = options.common;
    if (!options.hsm.empty()) refuse_sheet_for_hsm(options.sheet);
    if (!options.hsm.empty()) return create_hsm_wallet(common, options.hsm, options.bits);
    return create_file_wallet(common, options.sheet, options.generated_file, options.bits).signer;
}

void create_wallet(const WalletNewOptions& options) {
    const auto& common = options.common;
    if (!options.name.empty()) check_name(options.name);
    const auto path = wallet_path(common);
    const auto signer = create_wallet_key(options);
    if (common.wallet.empty()) save_unused_key(common.home, signer->key().id());
    if (!options.name.empty()) save_wallet_name(common, options.name);
    if (!options.token_file.empty())
        write_output(options.token_file, sign_wallet_token(*signer, options.name, nullptr) + '\n');
    if (!options.hsm.empty()) return print_hsm_wallet(common, *signer);
    if (common.json) return print_json(key_document(signer->key()));
    print("Created the wallet " + path + ".\n" +
          "Make a backup with `jotchain backup`. Without this file, nobody can use the wallet.\n" +
          "id " + base::text(signer->key().id()));
}

}  // namespace

void add_wallet_new(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "wallet new",
                  .summary = "Create a wallet.",
                  .details = "A wallet is an RSA key pair. The private key is in a file "
                             "that is encrypted with a passphrase, or in a hardware security "
                             "module (HSM). A passphrase has at least 12 characters. Leave it "
                             "empty at the prompt to get a random one. The command also prints a "
                             "recovery sheet, with which you can replace a lost passphrase.",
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
                       "size of the key: 2048, 3072 or 4096. Every network accepts 2048, and "
                       "new networks accept 3072 (parameter key_bits_max).");
    const auto hsm = command.add_text(
        "--hsm URI", options.hsm,
        "create the key in the HSM with this pkcs11: URI (RFC 7512). The PIN comes from the file "
        "in pin-source or $JOTCHAIN_PIN_FILE, or from a prompt.");
    add_generate_option(command, options.generated_file).excludes(hsm);
    add_sheet_options(command, options.sheet);
    command.set_action([&options] { create_wallet(options); });
}

}  // namespace programs
