// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/client.hpp"
#include "programs/jotchain/members.hpp"
#include "programs/jotchain/transactions.hpp"

namespace programs {

namespace {

struct RevokeOptions {
    CommonOptions common;
    std::string wallet;
};

void revoke(const RevokeOptions& options) {
    const auto id = find_wallet_id(node_url(options.common), options.wallet);
    submit_actions(options.common,
                   {base::Json::object({{"action", "revoke_wallet"}, {"wallet", id}})});
}

}  // namespace

void add_revoke(CommandLine& line) {
    auto& command =
        line.add({.name = "revoke",
                  .summary = "Revoke a wallet.",
                  .details = "Only admins can do this. The network then accepts nothing that the "
                             "wallet signs. Its records remain. `jotchain restore` undoes it.",
                  .example = "jotchain revoke bob"});
    auto& options = command.make_options<RevokeOptions>();
    command
        .add_text("wallet", options.wallet,
                  "wallet to revoke: its id, or its name if no other active wallet has that name")
        .required();
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { revoke(options); });
}

}  // namespace programs
