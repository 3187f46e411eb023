// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/organisations/staff.hpp"
#include "client/transactions.hpp"
#include "client/wallets/members.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;

namespace {

struct RevokeOptions {
    cli::CommonOptions common;
    std::string wallet;
};

void revoke(const RevokeOptions& options) {
    const auto& node = options.common.node();
    const auto id = find_wallet_id(node, options.wallet);
    const auto signer = open_wallet(options.common);
    const auto* action = is_own_staff(node, *signer, id) ? "staff.revoke" : "revoke_wallet";
    submit_revocation(options.common, *signer,
                      base::Json::object({{"action", action}, {"wallet", id}}),
                      [&](const base::Json& wallet) { return text_of(wallet, "id") == id; });
}

}  // namespace

void add_revoke(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "revoke",
                  .summary = "Revoke a wallet.",
                  .details = "Admins do this, and for staff only a manager of their organisation. "
                             "The network then accepts nothing that the "
                             "wallet signs. Its records remain. `jotchain reinstate` undoes it.",
                  .example = "jotchain revoke bob"});
    auto& options = command.make_options<RevokeOptions>();
    command
        .add_text("wallet", options.wallet,
                  "wallet to revoke: its id, or its name if no other wallet has that name")
        .required();
    add_force_option(command, options.common);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { revoke(options); });
}

}  // namespace programs
