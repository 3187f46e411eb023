// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/wallets/members.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "programs/jotchain/cli/list_options.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct OrganisationGrantOptions {
    cli::CommonOptions common;
    std::string id;
    std::vector<std::string> give;
    std::vector<std::string> take;
    bool new_role = false;
};

void submit_grant(const OrganisationGrantOptions& options) {
    const auto give = split_lists(options.give);
    const auto take = split_lists(options.take);
    if (give.empty() && take.empty()) throw UsageError{"Pass roles with --give or --take."};
    const auto& node = options.common.node();
    const auto granted = texts_of(request_organisation(node, options.id), "roles");
    for (const auto& role : take)
        if (std::ranges::count(granted, role) + std::ranges::count(give, role) == 0)
            throw UsageError{options.id + " has not been granted the role " + role + '.'};
    if (!options.new_role) check_roles(node, give);
    submit_actions(options.common, {Json::object({{"action", "organisation.grant"},
                                                  {"give", ledger::strings_to_json(give)},
                                                  {"organisation", options.id},
                                                  {"take", ledger::strings_to_json(take)}})});
}

}  // namespace

void add_organisation_grant(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "organisation grant",
                  .summary = "Change the roles that an organisation may give to its staff.",
                  .details = "Only admins can do this. A role that is taken stops working for all "
                             "its staff at once.",
                  .example = "jotchain organisation grant alpha --give clerk"});
    auto& options = command.make_options<OrganisationGrantOptions>();
    command.add_text("id", options.id, "id of the organisation").required();
    command.add_list("--give ROLES", options.give, "grant these roles, separated by commas");
    command.add_list("--take ROLES", options.take, "take these roles from the organisation");
    command.add_flag("--new-role", options.new_role, "allow roles that no function uses yet");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { submit_grant(options); });
}

}  // namespace programs
