// SPDX-License-Identifier: Apache-2.0
// Only functions that differ are registered.  Each one contains its source and so needs a change of
// its own, and an admin can have only ledger::kOpenChangesMax open changes.
//
// `register_student` of the template university relies on the number of enrolments of each id.  So
// the command first registers the functions that keep these numbers, then counts the existing
// enrolments, and registers `register_student` last.  Until then, the node names its fault.
#include <algorithm>
#include <map>
#include <memory>
#include <ranges>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/contracts/function_registration.hpp"
#include "client/contracts/needed_switch.hpp"
#include "client/errors.hpp"
#include "client/lists/collections.hpp"
#include "client/node.hpp"
#include "client/wallets/wallet_files.hpp"
#include "contracts.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"
#include "programs/jotchain/commands/development/contract_register.hpp"
#include "programs/jotchain/commands/development/enrolment_counts.hpp"
#include "programs/jotchain/commands/development/register_functions.hpp"
#include "templates/adaptations.hpp"
#include "templates/catalog.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

constexpr std::ptrdiff_t kCountsPerTransaction = 32;

/// A replacement needs a higher version, so version 1 is always ours.  Version 2 can be an admin's.
bool is_released(const Json& function, std::int64_t version) {
    if (version == 1) return true;
    static const auto kCampus = lang::compile(templates::make_campus_version_2()).value();
    return std::ranges::any_of(kCampus.actions, [&](const lang::CompiledAction& action) {
        return is_same_program(lang::payload(action, {}), function);
    });
}

/// Returns the functions of one contract that the network should get.  It gets no new ones if its
/// admins have retired or replaced all the others.
std::vector<Json> find_newer(const Node& node, const std::vector<Json>& contract) {
    std::vector<Json> newer;
    bool is_used = false;
    for (const Json& bundled : contract) {
        const auto name = text_of(bundled, "name");
        const auto path = "/v1/state/functions/" + name;
        const auto current = node.find(path);
        if (!current) newer.push_back(bundled);
        if (!current || current->find("retired") != nullptr) continue;
        const auto version = number_of(*current, "version");
        const auto function = node.get(path + "%40" + std::to_string(version));
        if (is_same_program(bundled, function)) {
            is_used = true;
        } else if (version < number_of(bundled, "version") && !current->find("contract") &&
                   is_released(function, version)) {
            is_used = true;
            newer.push_back(bundled);
        } else {
            print_error("note: The network keeps its own version of " + name +
                        ". Compare it with \"Built-in contracts\" in OLDER_NETWORKS.md.");
        }
    }
    return is_used ? newer : std::vector<Json>{};
}

void upgrade_register(const cli::CommonOptions& common, const std::string& name) {
    const auto& node = common.node();
    require_switched(node);
    const design::Edit edit{{}, design::UpgradeTemplate{}};
    const auto text =
        design::edit_source(text_of(node.get("/v1/contracts/" + name), "source"), {&edit, 1});
    register_next_version(common, {name + ".jot", text, lang::compile(text).value()});
    print_error("note: If the register has new tables, no node can read their private values until "
                "it has their roles. OLDER_NETWORKS.md has this and the other next steps.");
}

/// Returns false if the network has no register whose template can be upgraded.
bool upgrade_registers(const cli::CommonOptions& common) {
    bool has_one = false;
    for (const auto& contract : request_registers(common.node())) {
        const auto* origin = templates::find_built_in(contract->name);
        if (contract->is_retired || origin == nullptr || origin->upgrades.empty()) continue;
        has_one = true;
        if (templates::find_upgrade(contract->name, contract->functions) != nullptr)
            upgrade_register(common, contract->name);
        else if (common.json)
            print_json(Json::object({{"applied", true}}));
        else
            print("This program has no newer version of the register " + contract->name + '.');
    }
    return has_one;
}

bool is_registered(const Node& node, const Json& payload) {
    const auto current = node.find("/v1/state/functions/" + text_of(payload, "name"));
    return current && number_of(*current, "version") >= number_of(payload, "version");
}

void upgrade_functions(const cli::CommonOptions& common, std::vector<Json> newer) {
    const auto& node = common.node();
    std::vector<Json> last;
    std::ranges::copy_if(newer, std::back_inserter(last), needs_enrolment_counts);
    std::erase_if(newer, needs_enrolment_counts);
    std::unique_ptr<jose::Signer> signer;
    if (!newer.empty()) register_functions(common, newer, signer);
    if (!std::ranges::all_of(newer, [&](const Json& one) { return is_registered(node, one); })) {
        if (!last.empty())
            print_error("note: When the other admins have approved, run this command again.");
        return;
    }
    const auto corrections = list_count_corrections(node);
    if (!corrections.empty()) {
        if (!signer) signer = open_wallet(common);
        prepare_admin(node, *signer);
    }
    for (const auto some : corrections | std::views::chunk(kCountsPerTransaction))
        submit_actions(common, *signer, std::ranges::to<std::vector>(some));
    // Without a function, it says that there is nothing to upgrade.
    if (!last.empty() || (newer.empty() && corrections.empty()))
        register_functions(common, std::move(last), signer);
}

void upgrade_contracts(const cli::CommonOptions& common) {
    const auto& node = common.node();
    if (upgrade_registers(common)) return;
    // In another network, functions with the same names are not ours.
    for (const auto& name : templates::find_built_in(templates::kUniversityName)->recognised_by)
        if (!node.find("/v1/state/functions/" + name))
            throw RefusedError{std::string{"This network was not created with the template "} +
                               templates::kUniversityName +
                               ". Change its contracts with `jotchain contract register FILE`."};
    std::map<std::string, std::vector<Json>> contracts;  // by source
    for (const auto& text : contract_payloads()) {
        const auto payload = *base::parse_json(text);
        contracts[text_of(payload, "source")].push_back(payload);
    }
    std::vector<Json> newer;
    for (const auto& [source, contract] : contracts)
        std::ranges::move(find_newer(node, contract), std::back_inserter(newer));
    upgrade_functions(common, std::move(newer));
}

}  // namespace

void add_contract_upgrade(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "contract upgrade",
         .summary = "Give the network the built-in contracts of this program.",
         .details =
             "Only admins can do this. The command registers the functions that are new or "
             "corrected. All records stay, and so do functions that admins have replaced "
             "or retired. A register of the template faculty gets its next version, with all "
             "that was added in the web application. If it is interrupted, run it again.",
         .example = "jotchain contract upgrade"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common, {.node = true, .wallet = true});
    command.set_action([&common] { upgrade_contracts(common); });
}

}  // namespace programs
