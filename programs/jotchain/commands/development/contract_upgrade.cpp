// SPDX-License-Identifier: Apache-2.0
// Only functions that differ are registered.  Each one contains its source and so needs a change of
// its own, and an admin can have only ledger::kOpenChangesMax open changes.
#include <algorithm>
#include <map>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/contracts/function_registration.hpp"
#include "client/errors.hpp"
#include "client/lists/collections.hpp"
#include "client/node.hpp"
#include "contracts.hpp"
#include "design/source_edits.hpp"
#include "lang/compiler.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/development/contract_register.hpp"
#include "programs/jotchain/commands/development/register_functions.hpp"
#include "templates/adaptations.hpp"
#include "templates/catalog.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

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
        if (is_same_program(bundled, node.get(path + "%40" + std::to_string(version)))) {
            is_used = true;
        } else if (version < number_of(bundled, "version") && !current->find("contract")) {
            is_used = true;
            newer.push_back(bundled);
        } else {
            print_error("note: The network keeps its own version of " + name +
                        ". Compare it with \"Built-in contracts\" in UPGRADING.md.");
        }
    }
    return is_used ? newer : std::vector<Json>{};
}

void upgrade_register(const cli::CommonOptions& common, const std::string& name) {
    const auto& node = common.node();
    const int generation = request_generation(node);
    if (generation < 5)
        throw RefusedError{"The new version of the template " + name +
                           " needs protocol version 4. Upgrade all nodes, and switch with "
                           "`jotchain network params --protocol-version 4`. If you have done "
                           "that, wait until `jotchain status` shows version 4."};
    const design::Edit edit{{}, design::UpgradeTemplate{}};
    const auto text =
        design::edit_source(text_of(node.get("/v1/contracts/" + name), "source"), {&edit, 1});
    register_next_version(common, {name + ".jot", text, lang::compile(text, generation).value()});
    print_error("note: If the register has new tables, no node can read their private values until "
                "it has their roles. UPGRADING.md has this and the other next steps.");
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
    register_functions(common, std::move(newer));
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
