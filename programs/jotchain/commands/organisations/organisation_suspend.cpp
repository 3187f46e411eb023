// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/wallets/members.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct OrganisationSuspendOptions {
    cli::CommonOptions common;
    std::string id;
};

void submit_suspension(const OrganisationSuspendOptions& options) {
    const auto& node = options.common.node();
    const auto organisation = request_organisation(node, options.id);
    Json::Array actions;
    for (const Json& wallet : list_of(organisation, "staff")) {
        auto roles = texts_of(wallet, "roles");
        std::erase_if(roles, [](const auto& role) { return !ledger::is_network_role(role); });
        if (roles.empty()) continue;
        actions.push_back(Json::object({{"action", "set_roles"},
                                        {"give", Json::Array{}},
                                        {"take", ledger::strings_to_json(roles)},
                                        {"wallet", text_of(wallet, "id")}}));
    }
    actions.push_back(
        Json::object({{"action", "organisation.suspend"}, {"organisation", options.id}}));
    submit_actions(options.common, std::move(actions));
}

}  // namespace

void add_organisation_suspend(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "organisation suspend",
         .summary = "Suspend an organisation.",
         .details =
             "Only admins can do this. The network then treats all its staff as revoked. The "
             "same change takes the roles admin, miner and witness from them. Its records remain.",
         .example = "jotchain organisation suspend alpha"});
    auto& options = command.make_options<OrganisationSuspendOptions>();
    command.add_text("id", options.id, "id of the organisation").required();
    add_force_option(command, options.common);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { submit_suspension(options); });
}

}  // namespace programs
