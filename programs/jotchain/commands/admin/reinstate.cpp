// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/organisations/staff.hpp"
#include "client/transactions.hpp"
#include "client/wallets/members.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;

namespace {

struct ReinstateOptions {
    cli::CommonOptions common;
    std::string wallet;
};

void reinstate(const ReinstateOptions& options) {
    const auto& node = options.common.node();
    const auto id = find_wallet_id(node, options.wallet);
    const auto signer = open_wallet(options.common);
    const auto* action = is_own_staff(node, *signer, id) ? "staff.restore" : "restore_wallet";
    submit_actions(options.common, *signer,
                   {base::Json::object({{"action", action}, {"wallet", id}})});
}

}  // namespace

void add_reinstate(cli::CommandLine& line) {
    auto& command = line.add({.name = "reinstate",
                              .summary = "Reinstate a wallet that was revoked.",
                              .details = "Admins do this, and for staff only a manager of their "
                                         "organisation. The wallet has the same key and "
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
