// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "client/organisations/staff.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/post_option.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct OrganisationConfirmOptions {
    cli::CommonOptions common;
    std::optional<std::int64_t> number;
};

void submit_confirmation(const OrganisationConfirmOptions& options) {
    const auto& common = options.common;
    const auto& node = common.node();
    const auto signer = open_wallet(common);
    const auto number = options.number.value();
    const auto wallet = request_own_wallet(node, *signer);
    const auto id = organisation_of(wallet);
    if (id.empty()) throw RefusedError{"Only the staff of an organisation can do this."};
    const auto before = request_appointment(node, id, number);
    if (flag_of(before, "confirmed") ||
        std::ranges::contains(texts_of(before, "nodes"), text_of(wallet, "id")))
        throw RefusedError{"The appointment is confirmed already."};
    submit_actions(common, *signer,
                   {Json::object({{"action", "organisation.confirm"}, {"appointment", number}})});
    if (!common.json)
        print(flag_of(request_appointment(node, id, number), "confirmed")
                  ? "All nodes accept this manager now."
                  : "Only a node that runs with this wallet accepts this manager now.");
}

}  // namespace

void add_organisation_confirm(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "organisation confirm",
         .summary = "Accept a manager whom the admins have appointed for your organisation.",
         .details =
             "The manager can then read the private values of the organisation. An earlier "
             "manager confirms this for all nodes, and the wallet of a node for this node. After "
             "a manager's confirmation, the appointee need not wait to take office.",
         .example = "jotchain organisation confirm 1"});
    auto& options = command.make_options<OrganisationConfirmOptions>();
    add_appointment_number(command, options.number);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { submit_confirmation(options); });
}

}  // namespace programs
