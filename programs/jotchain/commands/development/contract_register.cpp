// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/contract_register.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <utility>

#include "api/contracts/contract_rights.hpp"
#include "base/loose_json.hpp"
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/clock.hpp"
#include "client/contracts/contract_registration.hpp"
#include "client/contracts/function_registration.hpp"
#include "client/contracts/needed_switch.hpp"
#include "client/contracts/role_limit.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "client/organisations/staff.hpp"
#include "client/records.hpp"
#include "client/sealing.hpp"
#include "client/wallets/wallet_files.hpp"
#include "lang/utc_offset.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/cli/submit_actions.hpp"
#include "programs/jotchain/commands/development/register_functions.hpp"
#include "registers/parser/parser.hpp"
#include "templates/adaptations.hpp"
#include "templates/catalog.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ContractRegisterOptions {
    cli::CommonOptions common;
    std::string file;
    bool adopt = false;
    bool has_other_readers = false;
};

void register_single_functions(const ContractRegisterOptions& options, const Source& source) {
    if (options.adopt)
        throw UsageError{
            "--adopt needs protocol version 2, and a source that begins with `contract NAME`."};
    if (!source.contract.file.name.empty())
        print_error("note: Protocol version 1 has no contracts, so the actions become single "
                    "functions. After the switch, register a higher version with --adopt.");
    for (const auto& hazard : find_single_function_hazards(options.common.node(), source))
        print_error("warning: Calls can fail on existing records. " + hazard);
    std::vector<Json> payloads;
    payloads.reserve(source.contract.actions.size());
    for (const auto& action : source.contract.actions)
        payloads.push_back(lang::payload(action, source.text));
    register_functions(options.common, std::move(payloads));
}

void check_registration(const ContractRegisterOptions& options,
                        const registers::ContractDifference& difference) {
    if (!difference.obstacles.empty())
        throw RefusedError{"Nothing was registered.\n  " +
                           join(list_english(difference.obstacles), "\n  ")};
    if (!options.adopt && !difference.takeovers.empty())
        throw RefusedError{
            "Nothing was registered, because the contract affects other functions.\n  " +
            join(list_english(difference.takeovers), "\n  ") + "\nIf you want that, add --adopt." +
            (difference.cut_off.empty()
                 ? ""
                 : " The change then retires " + join(difference.cut_off) + '.')};
}

/// Returns the collections that exist, and to which this version gives a new or changed formula.
std::vector<std::string> find_changed_formulas(const Node& node, const ComparedContract& contract) {
    std::vector<std::string> names;
    for (const auto& table : contract.draft.parsed->tables) {
        if (!table.has_column_of(registers::Origin::computed)) continue;
        const auto before = request_table(node, table.name);
        const auto is_changed = [&before](const registers::Column& column) {
            return column.origin == registers::Origin::computed &&
                   column.formula != before->column(column.name).formula;
        };
        if (!before->name.empty() && std::ranges::any_of(table.columns, is_changed))
            names.push_back(table.name);
    }
    return names;
}

/// Returns the roles with which the node reads all tables, and this wallet imports them.
RoleGrants list_import_roles(const Node& node, const std::string& wallet,
                             const lang::Contract& contract) {
    RoleGrants grants;
    grants[base::loose::text_or_empty(node.get("/v1/status"), "wallet")] = grants[wallet] =
        find_reader_roles(contract.file);
    for (const auto& action : contract.actions)
        if (action.name.starts_with("create_") && action.roles.size() == 1)
            grants[wallet].insert(action.roles.front());
    return grants;
}

/// The command gives no roles, so it assumes the usual ones.  A later version only gets a warning,
/// because the roles of its register are in use already.
void check_import_roles(const ContractRegisterOptions& options, const jose::Signer& signer,
                        const lang::Contract& contract) {
    if (options.has_other_readers) return;
    const auto& node = options.common.node();
    const auto wallet = text_of(request_own_wallet(node, signer), "id");
    const auto excess = find_role_excess(node, list_import_roles(node, wallet, contract));
    if (!excess) return;
    if (contract.file.version > 1) return print_error("warning: " + excess->describe());
    throw RefusedError{"Nothing was registered. " + excess->describe() +
                       " Leave out tables, or first take roles away. If other wallets will read "
                       "and write the tables, add --other-readers."};
}

void register_as_unit(const ContractRegisterOptions& options, const Source& source) {
    const auto& common = options.common;
    const auto& node = common.node();
    const auto signer = open_wallet(common);
    prepare_admin(node, *signer);
    const ComparedContract contract{node, source};
    if (contract.is_registered) {
        const auto registered = request_register(node, source.contract.file.name);
        if (const auto faults = api::describe_rights_faults(*registered, source.text);
            !faults.empty())
            print_error("note: " + faults + " Raise the version to correct them.");
        return common.json ? print_json(Json::object({{"applied", true}}))
                           : print("This version of the contract is registered already.");
    }
    if (const auto id = find_contract_proposal(node, contract); !id.empty()) {
        report_change(node, id, "This version is proposed already.", common.json);
        return;
    }
    check_registration(options, contract.difference);
    check_import_roles(options, *signer, source.contract);
    // The report of a proposal has these sentences.
    if (!common.json && list_of(node.get("/v1/state/roles/admin"), "wallets").size() == 1) {
        print(contract.heading);
        for (const auto& sentence : contract.difference.sentences) print("  " + sentence.text);
    }
    const auto outdated = find_changed_formulas(node, contract);
    submit_actions(common, *signer, upload_contract(node, *signer, source, contract));
    for (const auto& name : outdated)
        print_error(
            "note: Existing records do not get a new formula by themselves. As soon as this "
            "version applies, each owner runs: jotchain recompute " +
            name);
}

void print_reader_notes(const lang::File& file) {
    std::map<bool, std::vector<std::string>> roles;  // by whether organisations own the values
    for (const auto& collection : file.collections)
        if (collection.type.has_private && !collection.is_foreign)
            roles[collection.type.has_own].push_back("reads_" + collection.name);
    for (const auto& [has_own, names] : roles)
        print_error(std::string{"note: This contract has private values. "} +
                    (has_own ? "Each manager lets the organisation's node read its own"
                             : "Make sure that at least two members can read them") +
                    ": jotchain roles WALLET --give " + join(names, ","));
}

/// A file has precedence over a template with its name.
Source compile_file_or_template(const std::string& name, const cli::CommonOptions& common) {
    const auto* built_in = templates::find_built_in(name);
    if (built_in == nullptr || built_in->sources.size() != 1 ||
        std::filesystem::is_regular_file(name))
        return compile_file(name, request_generation(common.node()));
    require_switched(common.node());
    const auto& [path, text] = built_in->sources.front();
    // A higher version keeps the day of the registered one.
    const auto contract = lang::compile(text).value().file.name;
    const auto registered = common.node().find("/v1/contracts/" + contract);
    const auto find_owner = [&](const std::string& action) -> std::optional<std::string> {
        const auto function = common.node().find("/v1/state/functions/" + action);
        if (!function) return std::nullopt;
        return base::loose::text_or_empty(*function, "contract");
    };
    return compile_template(
        path, templates::avoid_taken_names(contract, std::string{text}, find_owner),
        registered ? registers::parse_register(*registered)->utc_offset : find_utc_offset(),
        lang::kGeneration);
}

void register_source(const ContractRegisterOptions& options, const Source& source) {
    const auto& common = options.common;
    const auto& node = common.node();
    const auto tests = run_tests(source);
    (common.json ? print_error : print)(tests.text);
    if (tests.failed > 0) throw RefusedError{"Nothing was registered, because tests failed."};
    if (const auto feature = find_version_2_feature(source.contract); !feature.empty())
        require_version_2(node, "This contract uses " + feature + ", and so it");
    if (source.contract.file.name.empty() || !has_version_2(node))
        register_single_functions(options, source);
    else
        register_as_unit(options, source);
    print_reader_notes(source.contract.file);
}

}  // namespace

void register_next_version(const cli::CommonOptions& common, const Source& source) {
    register_source({common, source.file}, source);
}

void add_contract_register(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "contract register",
         .summary = "Register a contract in the network, or a higher version of it.",
         .details =
             "Only admins can do this. The command first runs the tests of the contract. One "
             "approval switches all its actions, and retires those that it no longer has. "
             "Without `contract NAME` in the source, or in protocol version 1, each action "
             "is a single function. A built-in template needs protocol version 4. After an "
             "interruption, run the command again.",
         .example = "jotchain contract register library.jot"});
    auto& options = command.make_options<ContractRegisterOptions>();
    command
        .add_text(
            "file", options.file,
            "source of the contract, or a built-in template with one contract, such as notary")
        .required();
    command.add_flag("--adopt", options.adopt,
                     "take over single functions and their collections, and retire those that "
                     "could no longer use them");
    command.add_flag("--other-readers", options.has_other_readers,
                     "register it although your wallet or the node's cannot get all its roles");
    add_force_option(command, options.common);
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] {
        register_source(options, compile_file_or_template(options.file, options.common));
    });
}

}  // namespace programs
