// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/client.hpp"
#include "programs/jotchain/members.hpp"
#include "programs/jotchain/transactions.hpp"

namespace programs {

namespace {

struct RestoreOptions {
    CommonOptions common;
    std::string wallet;
};

void restore(const RestoreOptions& options) {
    const auto id = find_wallet_id(node_url(options.common), options.wallet);
    submit_actions(options.common,
                   {base::Json::object({{"action", "restore_wallet"}, {"wallet", id}})});
}

}  // namespace

void add_restore(CommandLine& line) {
    auto& command = line.add({.name = "restore",
                              .summary = "Restore a wallet that was revoked.",
                              .details = "Only admins can do this. The wallet has the same key and "
                                         "the same roles as before.",
                              .example = "jotchain restore bob"});
    auto& options = command.make_options<RestoreOptions>();
    command
        .add_text("wallet", options.wallet,
                  "wallet to restore: its id, or its name if no other wallet has that name")
        .required();
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { restore(options); });
}

}  // namespace programs
