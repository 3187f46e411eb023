// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "client/client.hpp"
#include "client/errors.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/integration/service_accounts.hpp"

namespace programs {

using namespace client;

namespace {

struct ServiceAccountCreateOptions : ServiceAccountOptions {
    std::vector<std::string> roles;
    KeyExpiryOption expiry;
};

void create_service_account(const ServiceAccountCreateOptions& options) {
    auto body = options.expiry.make_body();
    body.set("name", options.name);
    const std::set<std::string> chosen(options.roles.begin(), options.roles.end());
    const base::Json signed_roles = base::Json::Array(chosen.begin(), chosen.end());
    if (!chosen.empty()) body.set("roles", signed_roles);
    const ManagerLogin manager{options.common};
    const auto created = manager.credential.post(kServiceAccountsPath, body);
    try {
        // The manager signs no other action, and no other roles, whatever the node proposes.
        for (const auto& action : list_of(created, "actions"))
            manager.submit(base::Json::object({{"action", "staff.add"},
                                               {"roles", signed_roles},
                                               {"token", text_of(action, "token")}}));
    } catch (const UnknownOutcomeError& error) {
        throw UnknownOutcomeError{
            std::string{error.what()} +
            "\nIf the account exists afterwards, give it a key with `jotchain "
            "service-account add-key`."};
    } catch (const RefusedError& error) {
        throw RefusedError{std::string{error.what()} +
                           "\nThe account is not complete. Run `jotchain service-account remove`, "
                           "and create it again."};
    }
    auto account = find_service_account(manager.credential, text_of(created, "wallet"));
    for (const char* member : {"key", "key_id"}) account.set(member, member_of(created, member));
    if (options.common.json) return print_json(account);
    const auto roles = texts_of(account, "roles");
    print_error(fmt::format("Created the service account {} with the roles [{}].",
                            text_of(account, "name"), fmt::join(roles, ", ")));
    if (std::ranges::none_of(roles, [](const auto& role) { return role.starts_with("reads_"); }))
        print_error("note: To read all private values of a table, it also needs the role "
                    "reads_COLLECTION. `jotchain roles` gives that.");
    print_new_api_key(manager.node, account);
}

}  // namespace

void add_service_account_create(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "service-account create",
         .summary = "Create a service account, and print its first API key.",
         .details = "A manager does this. The node holds the account's wallet, and signs for any "
                    "program that sends the key. Only the key goes to the standard output.",
         .example = "jotchain service-account create Shop --role clerk --role reads_members"});
    auto& options = command.make_options<ServiceAccountCreateOptions>();
    options.add_to(command);
    command.add_list(
        "--role ROLE", options.roles,
        "role of the account; repeat it for each role. Without the option, the command "
        "lists the roles.");
    options.expiry.add_to(command);
    command.set_action([&options] { create_service_account(options); });
}

}  // namespace programs
