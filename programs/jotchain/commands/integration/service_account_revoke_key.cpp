// SPDX-License-Identifier: Apache-2.0
#include <string>

#include "client/errors.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/service_accounts.hpp"

namespace programs {

using namespace client;

namespace {

struct ServiceAccountRevokeKeyOptions : ServiceAccountOptions {
    std::string id;
};

void revoke_api_key(const ServiceAccountRevokeKeyOptions& options) {
    // A key that was pasted here must not become a part of a URL.
    if (options.id.empty() || options.id.find_first_not_of("0123456789abcdef") != std::string::npos)
        throw UsageError{
            "This is not the id of a key. `jotchain service-account list` shows the ids."};
    const auto credential = sign_in(options.common.node(), "private");
    const auto path = path_of_service_account(find_service_account(credential, options.name));
    const auto account =
        credential.post(path + "/keys/" + options.id + "/revoke", base::Json::object());
    if (options.common.json) return print_json(account);
    print("Revoked the API key " + options.id + '.');
}

}  // namespace

void add_service_account_revoke_key(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "service-account revoke-key",
                  .summary = "Revoke an API key.",
                  .details = "A manager or the operator of the node does this. The next request "
                             "with the key fails.",
                  .example = "jotchain service-account revoke-key Shop 5f0c2a9e71d3b846"});
    auto& options = command.make_options<ServiceAccountRevokeKeyOptions>();
    options.add_to(command);
    command.add_text("id", options.id, "id of the key, from `jotchain service-account list`")
        .required();
    command.set_action([&options] { revoke_api_key(options); });
}

}  // namespace programs
