// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/organisations/staff.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct OrganisationAcceptOptions {
    cli::CommonOptions common;
    std::string id;
};

}  // namespace

void add_organisation_accept(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "organisation accept",
         .summary = "Take office as the manager whom the admins have appointed.",
         .details = "You can do this 7 days after the appointment, or as soon as a manager has "
                    "confirmed it. Your wallet then belongs to the organisation permanently.",
         .example = "jotchain organisation accept alpha"});
    auto& options = command.make_options<OrganisationAcceptOptions>();
    command.add_text("id", options.id, "id of the organisation").required();
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] {
        request_organisation(options.common.node(), options.id);  // throws if there is none
        submit_actions(options.common, {Json::object({{"action", "organisation.accept"},
                                                      {"organisation", options.id}})});
    });
}

}  // namespace programs
