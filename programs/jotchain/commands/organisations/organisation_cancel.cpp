// SPDX-License-Identifier: Apache-2.0
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/post_option.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct OrganisationCancelOptions {
    cli::CommonOptions common;
    std::optional<std::int64_t> number;
};

void submit_cancellation(const OrganisationCancelOptions& options) {
    const auto& node = options.common.node();
    const auto signer = open_wallet(options.common);
    const auto wallet = request_own_wallet(node, *signer);
    if (organisation_of(wallet).empty() || !flag_of(wallet, "manager"))
        throw RefusedError{"Only a manager of the organisation can do this. The admins cancel an "
                           "appointment by suspending the organisation."};
    const auto number = options.number.value();
    const auto appointment = request_appointment(node, organisation_of(wallet), number);
    if (appointment.find("cancelled")) throw RefusedError{"The appointment is cancelled already."};
    if (!appointment.find("not_before"))
        throw RefusedError{
            "This manager has taken office. Remove the wallet with `jotchain revoke " +
            text_of(appointment, "manager") + "`."};
    submit_actions(options.common, *signer,
                   {Json::object({{"action", "organisation.cancel"}, {"appointment", number}})});
}

}  // namespace

void add_organisation_cancel(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "organisation cancel",
         .summary = "Reject a manager whom the admins have appointed for your organisation.",
         .details = "Any manager can do this until the appointee has taken office.",
         .example = "jotchain organisation cancel 1"});
    auto& options = command.make_options<OrganisationCancelOptions>();
    add_appointment_number(command, options.number);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { submit_cancellation(options); });
}

}  // namespace programs
