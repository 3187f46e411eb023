// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/join_tokens.hpp"
#include "client/organisations/own_organisation.hpp"
#include "client/organisations/staff.hpp"
#include "client/wallets/members.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/list_options.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;

namespace {

struct OrganisationCreateOptions {
    cli::CommonOptions common;
    std::string id;
    std::string request;  // a code or a file; empty: the own wallet
    std::string name;
    std::vector<std::string> roles;
    bool new_role = false;
    bool own = false;
};

void submit_own_organisation(const OrganisationCreateOptions& options) {
    if (!options.id.empty() || !options.name.empty() || !options.roles.empty())
        throw UsageError{"--own chooses the id, the name and the roles. Leave them out."};
    const auto signer = open_wallet(options.common);
    submit_actions(options.common, *signer, plan_own_organisation(options.common.node(), *signer));
}

void submit_new_organisation(const OrganisationCreateOptions& options) {
    if (options.own) return submit_own_organisation(options);
    const auto& id = options.id;
    if (id.empty() || options.name.empty())
        throw UsageError{"An id and --name are required, unless you pass --own."};
    check_organisation_id(id);
    const auto& node = options.common.node();
    require_version_2(node, "An organisation");
    const auto roles = split_lists(options.roles);
    if (!options.new_role) check_roles(node, roles);
    constexpr auto kPost = ledger::Post::first_manager;
    auto token = options.request.empty()
                     ? ""
                     : find_staff_token(options.common.node(), options.request, id, kPost).token;
    const auto signer = open_wallet(options.common);
    if (token.empty())
        token = sign_staff_token(*signer, text_of(request_own_wallet(node, *signer), "name"),
                                 request_network_id(node), id, kPost);
    submit_actions(options.common, *signer,
                   create_organisation_actions(node, id, options.name, roles, token));
}

}  // namespace

void add_organisation_create(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "organisation create",
         .summary = "Create an organisation with its first manager.",
         .details = "Only admins can do this. A wallet never leaves its organisation. If it is "
                    "registered already, it keeps admin, miner, witness and the roles that the "
                    "organisation may give, and loses the others.",
         .example = "jotchain organisation create alpha --name \"Alpha Labs\" --role clerk"});
    auto& options = command.make_options<OrganisationCreateOptions>();
    command.add_text("id", options.id, "id of the organisation, which contracts see");
    command.add_text("request", options.request,
                     "code of the manager's request to join, or file with the wallet token "
                     "(default: your wallet becomes the manager)");
    command.add_text("--name NAME", options.name, "full name of the organisation");
    command.add_list("--role ROLE", options.roles,
                     "role that it may give to its staff. Repeat the option for each role.");
    command.add_flag("--new-role", options.new_role, "allow roles that no function uses yet");
    command.add_flag("--own", options.own,
                     "create the organisation that your office needs for service accounts. You "
                     "become its manager, and everybody keeps their roles.");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { submit_new_organisation(options); });
}

}  // namespace programs
