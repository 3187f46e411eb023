// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/wallets/members.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct OrganisationLeaveOptions {
    cli::CommonOptions common;
    std::string id;
};

void submit_departure(const OrganisationLeaveOptions& options) {
    const auto& node = options.common.node();
    const auto signer = open_wallet(options.common);
    require_manager(node, *signer, options.id);
    submit_revocation(options.common, *signer, Json::object({{"action", "organisation.leave"}}),
                      [&](const Json& wallet) { return organisation_of(wallet) == options.id; });
}

}  // namespace

void add_organisation_leave(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "organisation leave",
         .summary = "Take your organisation out of the network.",
         .details =
             "Only a manager can do this. The network then treats all its staff as revoked. To "
             "export its own values afterwards, start its node with --alone. The staff lose the "
             "roles admin, miner and witness. In protocol version 2, the admins must take these "
             "first.",
         .example = "jotchain organisation leave alpha"});
    auto& options = command.make_options<OrganisationLeaveOptions>();
    command.add_text("id", options.id, "id of your organisation").required();
    add_force_option(command, options.common);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { submit_departure(options); });
}

}  // namespace programs
