// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct OrganisationResumeOptions {
    cli::CommonOptions common;
    std::string id;
    std::string token;  // a file
};

void submit_resumption(const OrganisationResumeOptions& options) {
    const auto& node = options.common.node();
    const auto organisation = request_organisation(node, options.id);
    if (!organisation.find("suspended")) throw RefusedError{options.id + " is not suspended."};
    auto action = Json::object({{"action", "organisation.resume"}, {"organisation", options.id}});
    if (!options.token.empty())
        action.set("token", read_wallet_token(options.token));
    else if (organisation.find("left"))
        throw RefusedError{fmt::format(
            "{0} has left, so one of its managers must agree. That manager runs `jotchain wallet "
            "token --network {1} --organisation {0} --resume {2} > {0}.token`. Then pass this file "
            "after the id.",
            options.id, text_of(node.get("/v1/network"), "id"),
            number_of(organisation, "suspended"))};
    submit_actions(options.common, {action});
}

}  // namespace

void add_organisation_resume(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "organisation resume",
                  .summary = "Let an organisation work again that was suspended or has left.",
                  .details = "Only admins can do this. Its staff have their roles again, except "
                             "admin, miner and witness.",
                  .example = "jotchain organisation resume alpha"});
    auto& options = command.make_options<OrganisationResumeOptions>();
    command.add_text("id", options.id, "id of the organisation").required();
    command.add_text("token", options.token,
                     "if it has left: file from `jotchain wallet token --resume` of a manager");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { submit_resumption(options); });
}

}  // namespace programs
