// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <algorithm>

#include "api/status/change_warnings.hpp"
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/changes/finality_recovery.hpp"
#include "client/client.hpp"
#include "client/node.hpp"
#include "client/wallets/members.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;

namespace {

struct FinalityRecoverOptions {
    cli::CommonOptions common;
    std::string wallet;
};

/// Blocks are final again, so the parameter can have its usual value.
void restore_timeout(const cli::CommonOptions& common, const Node& node,
                     const FinalitySituation& now) {
    if (!common.json)
        print(fmt::format("Blocks are final again. This restores {}.\n"
                          "The list of witnesses was replaced without a final block, so proofs of "
                          "new records must begin with a new pin (`jotchain proof --pin`). Publish "
                          "the last final block, and the "
                          "new link from `jotchain network link`:\n{}.{}",
                          kTimeoutParam, now.final, now.final_id));
    submit_actions(common, {make_timeout_action(find_usual_timeout(node, now.short_timeout))});
}

void recover(const FinalityRecoverOptions& options) {
    const auto& common = options.common;
    const auto& node = common.node();
    const auto id = find_wallet_id(node, options.wallet);
    const auto witnesses = texts_of(node.get("/v1/state/roles/witness"), "wallets");
    const bool has_role = std::ranges::count(witnesses, id) > 0;  // false if it is revoked
    const auto now = read_finality_situation(node);
    if (!now.is_stalled && !has_role && now.timeout == now.short_timeout)
        return restore_timeout(common, node, now);
    auto actions = plan_recovery(now, witnesses, id, options.wallet);
    print_error(std::string{"warning: "} + api::kRecoveryWarning);
    if (!submit_actions(common, std::move(actions)) || common.json) return;
    print(fmt::format("The new value of {} applies in {}. Blocks become final soon after. "
                      "Then run this command again, to restore the old value.",
                      kTimeoutParam, now.notice));
}

}  // namespace

void add_finality_recover(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "finality recover",
         .summary = "Make blocks final again without a witness that is lost for good.",
         .details =
             "Only admins can do this. The command takes the role witness from the wallet, and "
             "sets finality_timeout_blocks to its lowest value, so that the other witnesses can "
             "continue. Run "
             "it again when blocks are final again; it then restores the old value.",
         .example = "jotchain finality recover carol"});
    auto& options = command.make_options<FinalityRecoverOptions>();
    command
        .add_text("wallet", options.wallet,
                  "wallet of the lost witness: its id, or its name if no other wallet has "
                  "that name")
        .required();
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { recover(options); });
}

}  // namespace programs
