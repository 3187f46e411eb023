// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/wallets/wallet_files.hpp"
#include "ledger/organisations/organisation.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct OrganisationConfirmOptions {
    CommonOptions common;
    std::optional<std::int64_t> number;
};

void submit_confirmation(const OrganisationConfirmOptions& options) {
    const auto& common = options.common;
    const auto url = node_url(common);
    const auto signer = open_wallet(common);
    const auto number = options.number.value();
    const auto wallet = request_own_wallet(url, *signer);
    const auto id = organisation_of(wallet);
    if (id.empty()) throw RefusedError{"Only the staff of an organisation can do this."};
    const auto request_appointment = [&] {
        const auto all = list_of(request_organisation(url, id), "appointments");
        if (number > std::ssize(all))
            throw UsageError{"There is no such appointment. `jotchain organisation show " + id +
                             "` lists them."};
        return all.at(static_cast<std::size_t>(number - 1));
    };
    const auto before = request_appointment();
    if (flag_of(before, "confirmed") ||
        std::ranges::count(texts_of(before, "nodes"), text_of(wallet, "id")) > 0)
        throw RefusedError{"The appointment is confirmed already."};
    submit_actions(common, *signer,
                   {Json::object({{"action", "organisation.confirm"}, {"appointment", number}})});
    if (!common.json)
        print(flag_of(request_appointment(), "confirmed")
                  ? "All nodes accept this manager now."
                  : "Only a node that runs with this wallet accepts this manager now.");
}

}  // namespace

void add_organisation_confirm(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "organisation confirm",
         .summary = "Accept a manager whom the admins have appointed for your organisation.",
         .details = "The manager can then read the private values of the organisation. An earlier "
                    "manager confirms this for all nodes, and the wallet of a node for this node.",
         .example = "jotchain organisation confirm 1"});
    auto& options = command.make_options<OrganisationConfirmOptions>();
    command
        .add_number("number", options.number, {1, ledger::kAppointmentsMax},
                    "number of the appointment, as `jotchain organisation show` lists it")
        .required();
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { submit_confirmation(options); });
}

}  // namespace programs
