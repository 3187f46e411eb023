// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/service_accounts.hpp"

namespace programs {

using namespace client;

namespace {

void confirm_service_account(const ServiceAccountOptions& options) {
    const ManagerLogin manager{options.common};
    const auto path =
        path_of_service_account(find_service_account(manager.credential, options.name));
    const auto account = manager.credential.post(path + "/confirm", base::Json::object());
    if (options.common.json) return print_json(account);
    print("Confirmed these API keys:");
    print_service_account(account);
}

}  // namespace

void add_service_account_confirm(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "service-account confirm",
                  .summary = "Let the API keys of an account work again after a restore.",
                  .details = "A manager does this. A backup also has the keys that were revoked "
                             "after it, so revoke those again first.",
                  .example = "jotchain service-account confirm Shop"});
    auto& options = command.make_options<ServiceAccountOptions>();
    options.add_to(command);
    command.set_action([&options] { confirm_service_account(options); });
}

}  // namespace programs
