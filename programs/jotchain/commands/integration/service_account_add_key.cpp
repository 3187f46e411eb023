// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/service_accounts.hpp"

namespace programs {

using namespace client;

namespace {

struct ServiceAccountAddKeyOptions : ServiceAccountOptions {
    KeyExpiryOption expiry;
};

void add_api_key(const ServiceAccountAddKeyOptions& options) {
    const auto body = options.expiry.make_body();
    const ManagerLogin manager{options.common};
    const auto path =
        path_of_service_account(find_service_account(manager.credential, options.name));
    const auto account = manager.credential.post(path + "/keys", body);
    if (options.common.json) return print_json(account);
    print_new_api_key(manager.node, account);
}

}  // namespace

void add_service_account_add_key(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "service-account add-key",
                  .summary = "Give a service account another API key, and print it.",
                  .details = "A manager does this. An account has at most two keys, so that a "
                             "program can change to the new one before you revoke the old one.",
                  .example = "jotchain service-account add-key Shop"});
    auto& options = command.make_options<ServiceAccountAddKeyOptions>();
    options.add_to(command);
    options.expiry.add_to(command);
    command.set_action([&options] { add_api_key(options); });
}

}  // namespace programs
