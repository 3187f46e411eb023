// SPDX-License-Identifier: Apache-2.0
#include "client/client.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/service_accounts.hpp"

namespace programs {

using namespace client;

namespace {

void list_service_accounts(const cli::CommonOptions& options) {
    const auto answer = request_service_accounts(sign_in(options.node(), "private"));
    if (options.json) return print_json(answer);
    if (list_of(answer, "accounts").empty()) print("There are no service accounts.");
    bool needs_confirmation = false;
    for (const auto& account : list_of(answer, "accounts")) {
        print_service_account(account);
        for (const auto& key : list_of(account, "keys"))
            needs_confirmation |= text_of(key, "state") == "unconfirmed";
    }
    if (needs_confirmation)
        print("After a restore, keys are unconfirmed and do not work. Revoke again those that were "
              "revoked after the backup. A manager then runs `jotchain service-account confirm "
              "NAME`.");
}

}  // namespace

void add_service_account_list(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "service-account list",
                  .summary = "List the service accounts, and when their API keys were last used.",
                  .details = "A manager or the operator of the node does this.",
                  .example = "jotchain service-account list"});
    auto& options = command.make_options<cli::CommonOptions>();
    add_common_options(command, options, {.node = true, .wallet = true});
    command.set_action([&options] { list_service_accounts(options); });
}

}  // namespace programs
