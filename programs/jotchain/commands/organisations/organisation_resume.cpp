// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct OrganisationResumeOptions {
    CommonOptions common;
    std::string id;
};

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
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] {
        if (!request_organisation(node_url(options.common), options.id).find("suspended"))
            throw RefusedError{options.id + " is not suspended."};
        submit_actions(options.common, {Json::object({{"action", "organisation.resume"},
                                                      {"organisation", options.id}})});
    });
}

}  // namespace programs
