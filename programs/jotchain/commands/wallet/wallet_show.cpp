// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

void show_wallet(const cli::CommonOptions& common) {
    const auto key = open_wallet(common)->key();
    if (common.json) return print_json(key_document(key));
    std::string pem = jose::to_pem(key);
    if (pem.ends_with('\n')) pem.pop_back();
    print("id " + base::text(key.id()));
    print(pem);
    print_json(jose::to_jwk(key));
}

}  // namespace

void add_wallet_show(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "wallet show",
                  .summary = "Show the id and the public key of the wallet, as PEM and as JWK.",
                  .details = "The id is that of the key. A wallet that has replaced its key keeps "
                             "its first id, which `jotchain wallet list` shows.",
                  .example = "jotchain wallet show"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common, {.wallet = true});
    command.set_action([&common] { show_wallet(common); });
}

}  // namespace programs
