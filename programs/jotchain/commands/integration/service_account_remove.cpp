// SPDX-License-Identifier: Apache-2.0
#include "client/client.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/service_accounts.hpp"

namespace programs {

using namespace client;

namespace {

void remove_service_account(const ServiceAccountOptions& options) {
    const ManagerLogin manager{options.common};
    const auto account = find_service_account(manager.credential, options.name);
    const auto wallet = text_of(account, "wallet");
    const auto answer =
        manager.credential.post(path_of_service_account(account) + "/remove", base::Json::object());
    if (!options.common.json) print("Removed the service account. Its API keys no longer work.");
    if (!list_of(answer, "actions").empty()) {
        try {
            manager.submit(base::Json::object({{"action", "staff.revoke"}, {"wallet", wallet}}));
        } catch (const std::runtime_error&) {
            print_error("warning: The wallet of the account may still be active. When the node "
                        "takes changes again, run `jotchain revoke " +
                        wallet + "`.");
            throw;
        }
        if (!options.common.json) print("Revoked its wallet " + wallet + '.');
    }
    if (options.common.json) print_json(base::Json::object({{"removed", wallet}}));
}

}  // namespace

void add_service_account_remove(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "service-account remove",
                  .summary = "Remove a service account, and revoke its keys and its wallet.",
                  .details = "A manager does this, and cannot undo it. Its records remain, and the "
                             "history still names it.",
                  .example = "jotchain service-account remove Shop"});
    auto& options = command.make_options<ServiceAccountOptions>();
    options.add_to(command);
    command.set_action([&options] { remove_service_account(options); });
}

}  // namespace programs
