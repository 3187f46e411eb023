// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/organisations/join_tokens.hpp"
#include "client/organisations/staff.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct OrganisationAppointOptions {
    cli::CommonOptions common;
    std::string id;
    std::string request;  // a code or a file
};

void submit_appointment(const OrganisationAppointOptions& options) {
    const auto& node = options.common.node();
    request_organisation(node, options.id);
    const auto token =
        find_staff_token(options.common.node(), options.request, options.id, ledger::Post::manager)
            .token;
    submit_actions(options.common, {Json::object({{"action", "organisation.appoint"},
                                                  {"organisation", options.id},
                                                  {"token", token}})});
}

}  // namespace

void add_organisation_appoint(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "organisation appoint",
         .summary = "Appoint a manager for an organisation whose managers have lost their keys.",
         .details =
             "Only admins can do this. From protocol version 3 on, the appointee takes office with "
             "`jotchain organisation accept` after 7 days, unless a manager cancels the "
             "appointment. The nodes of the organisation give the new manager no "
             "private values until `jotchain organisation confirm`. A manager appoints "
             "another one with `jotchain roles WALLET --manager`.",
         .example = "jotchain organisation appoint alpha 7K3M-Q9TD-0XWB-52HC"});
    auto& options = command.make_options<OrganisationAppointOptions>();
    command.add_text("id", options.id, "id of the organisation").required();
    command
        .add_text("request", options.request,
                  "code of the manager's request to join, or file with the wallet token")
        .required();
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { submit_appointment(options); });
}

}  // namespace programs
