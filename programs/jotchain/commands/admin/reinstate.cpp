// SPDX-License-Identifier: Apache-2.0
#include "client/client.hpp"
#include "client/members.hpp"
#include "client/transactions.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;

namespace {

struct ReinstateOptions {
    CommonOptions common;
    std::string wallet;
};

void reinstate(const ReinstateOptions& options) {
    const auto id = find_wallet_id(node_url(options.common), options.wallet);
    submit_actions(options.common,
                   {base::Json::object({{"action", "restore_wallet"}, {"wallet", id}})});
}

}  // namespace

void add_reinstate(CommandLine& line) {
    auto& command = line.add({.name = "reinstate",
                              .summary = "Reinstate a wallet that was revoked.",
                              .details = "Only admins can do this. The wallet has the same key and "
                                         "the same roles as before.",
                              .example = "jotchain reinstate bob"});
    auto& options = command.make_options<ReinstateOptions>();
    command
        .add_text("wallet", options.wallet,
                  "wallet to reinstate: its id, or its name if no other wallet has that name")
        .required();
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { reinstate(options); });
}

}  // namespace programs
