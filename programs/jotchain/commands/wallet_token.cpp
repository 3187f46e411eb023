// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/client.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"
#include "programs/jotchain/wallet_files.hpp"

namespace programs {

namespace {

struct WalletTokenOptions {
    CommonOptions common;
    std::string name;
    std::string network;
    std::string new_key_of;
};

void print_wallet_token(const WalletTokenOptions& options) {
    const auto name = options.name.empty() ? wallet_name(options.common) : options.name;
    if (name.empty()) throw UsageError{"This wallet has no name yet. Pass one with --name."};
    std::optional<base::NetworkId> network;
    if (!options.network.empty()) network = parse_network_id(options.network);
    std::optional<base::WalletId> wallet;
    if (!options.new_key_of.empty()) wallet = parse_wallet_id(options.new_key_of);
    print(sign_wallet_token(*open_wallet(options.common), name, network ? &*network : nullptr,
                            wallet ? &*wallet : nullptr));
}

}  // namespace

void add_wallet_token(CommandLine& line) {
    auto& command = line.add(
        {.name = "wallet token",
         .summary = "Print a wallet token, which an admin needs to register the wallet.",
         .details = "The token contains the name and the public key. It is valid for 30 days.",
         .example = "jotchain wallet token --name Alice --network 0000003f… > alice.token"});
    auto& options = command.make_options<WalletTokenOptions>();
    const auto network =
        command.add_text("--network ID", options.network,
                         "id of the network (default: none, for `jotchain network create`)");
    command.add_text("--name NAME", options.name,
                     "name under which the network shows the wallet (default: the name from "
                     "`jotchain wallet new`)");
    command
        .add_text("--new-key-of ID", options.new_key_of,
                  "make a token for `jotchain wallet set-key` instead, which replaces the key of "
                  "the wallet with this id; needs --network")
        .needs(network);
    add_common_options(command, options.common, {.wallet = true});
    command.set_action([&options] { print_wallet_token(options); });
}

}  // namespace programs
