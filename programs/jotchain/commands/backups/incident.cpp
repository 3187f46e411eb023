// SPDX-License-Identifier: Apache-2.0
#include <string>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/clock.hpp"
#include "client/contracts/contract_registration.hpp"
#include "client/contracts/function_registration.hpp"
#include "client/contracts/needed_switch.hpp"
#include "client/errors.hpp"
#include "client/lists/collections.hpp"
#include "client/node.hpp"
#include "client/submitting/writing.hpp"
#include "client/wallets/wallet_files.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"
#include "registers/period.hpp"
#include "statements/incidents.hpp"
#include "templates/catalog.hpp"
#include "text/saved_text.hpp"

namespace programs {

using namespace client;

namespace {

struct IncidentOptions {
    cli::CommonOptions common;
    std::string description;
    std::string remedy;
    std::string from;
    std::string until;
    bool is_restore = false;
};

registers::Moment parse_incident_time(const std::string& flag, const std::string& given) {
    const auto moment = registers::Moment::parse(given);
    if (!moment) throw UsageError{flag + " must be " + registers::kMomentForms + '.'};
    return *moment;
}

statements::Incident choose_incident(const IncidentOptions& options, const Node& node) {
    if (options.is_restore && options.from.empty() && options.until.empty()) {
        const auto status = node.get("/v1/status");
        const auto* notice = status.find("restore");
        if (notice == nullptr)
            throw RefusedError{
                "This node knows of no restore that the ledger lacks. After a restore, wait until "
                "`jotchain status` names the period in doubt. To record one "
                "anyway, pass its period with --from and --until."};
        return {true, {number_of(*notice, "began")}, {number_of(*notice, "ended")}};
    }
    if (options.from.empty())
        throw UsageError{
            "--from must be given, unless --restore alone takes the period from the node."};
    const auto zone = find_utc_offset();
    const auto began = parse_incident_time("--from", options.from).first(zone);
    const auto ended = options.until.empty()
                           ? node.clock().now()
                           : parse_incident_time("--until", options.until).last(zone);
    if (ended < began) throw UsageError{"The period begins after its end."};
    return {options.is_restore, began, ended};
}

/// Registers the contract if the network lacks it.  Throws RefusedError while approvals are
/// missing.
void require_incidents_contract(const Node& node, jose::Signer& signer) {
    const auto address = std::string{"/v1/contracts/"} + statements::kIncidents;
    if (node.find(address)) return;
    require_switched(node);
    prepare_admin(node, signer);
    const auto& file = templates::find_built_in(statements::kIncidentsTemplate)->sources.front();
    const auto source = compile_template(file.path, file.text,
                                         registers::choose_utc_offset(request_registers(node), {}),
                                         lang::kGeneration);
    const ComparedContract compared{node, source};
    if (!compared.difference.obstacles.empty() || !compared.difference.takeovers.empty())
        throw RefusedError{"The contract for incidents conflicts with another one. `jotchain "
                           "contract register incidents` says why."};
    auto id = find_contract_proposal(node, compared);
    if (id.empty())
        id = write_actions(signer, node, upload_contract(node, signer, source, compared))
                 .submission.id;
    if (!node.find(address))
        throw RefusedError{"The incident is not recorded yet. Other admins must first approve its "
                           "contract with `jotchain approve " +
                           id + "`. Then run this command again."};
}

void record_incident(const IncidentOptions& options) {
    if (text::trim_blanks(options.description).empty())
        throw UsageError{"The description is empty. Say what has happened."};
    const auto& node = options.common.node();
    const auto incident = choose_incident(options, node);
    const auto signer = open_wallet(options.common);
    require_incidents_contract(node, *signer);
    submit_actions(options.common, *signer,
                   {incident.make_action(options.description, options.remedy)});
}

}  // namespace

void add_incident(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "incident",
         .summary = "Record a restore or another failure in the ledger.",
         .details =
             "Only admins can do this. The first use registers the template incidents. Audit "
             "statements show the entry. Its texts are public and permanent, and have at most "
             "1,000 characters each.",
         .example = "jotchain incident --restore \"The disk has failed.\""});
    auto& options = command.make_options<IncidentOptions>();
    command.add_text("description", options.description, "what has happened").required();
    command.add_flag("--restore", options.is_restore,
                     "record a restore; the node knows its period");
    command.add_text("--from TIME", options.from, "day or time at which the failure began");
    command.add_text("--until TIME", options.until, "day or time at which it ended; default: now");
    command.add_text("--remedy", options.remedy, "what was done about it");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { record_incident(options); });
}

}  // namespace programs
