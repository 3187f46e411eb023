// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/open_changes.hpp"
#include "client/transactions.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;

namespace {

struct WithdrawOptions {
    cli::CommonOptions common;
    std::string change;
};

void withdraw(const WithdrawOptions& options) {
    const OpenChanges changes{options.common.node()};
    const auto& id = changes.identify(options.change).id;
    submit_actions(options.common,
                   {base::Json::object({{"action", "withdraw_change"}, {"change", id}})});
    if (!options.common.json) print("The change was withdrawn.");
}

}  // namespace

void add_withdraw(cli::CommandLine& line) {
    auto& command = line.add({.name = "withdraw",
                              .summary = "Withdraw a change that you have proposed.",
                              .details = "Afterwards nobody can approve it any more.",
                              .example = "jotchain withdraw 8f3a2b1c"});
    auto& options = command.make_options<WithdrawOptions>();
    command
        .add_text("change", options.change, "id of the change, or at least its first 6 characters")
        .required();
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { withdraw(options); });
}

}  // namespace programs
