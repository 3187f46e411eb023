// SPDX-License-Identifier: Apache-2.0
#include <string>
#include <vector>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/contracts/needed_switch.hpp"
#include "client/errors.hpp"
#include "client/node.hpp"
#include "contract/contract.hpp"
#include "design/edited_collection.hpp"
#include "design/source_edits.hpp"
#include "design/upgrading/corrections.hpp"
#include "lang/compiler.hpp"
#include "lang/registers/declined_history.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/development/contract_register.hpp"

namespace programs {

using namespace client;

namespace {

struct KeepHistoryOptions {
    cli::CommonOptions common;
    std::string contract;
    std::vector<std::string> tables;
    bool declines = false;
};

void decide_about_history(const KeepHistoryOptions& options) {
    const auto& node = options.common.node();
    const auto& name = options.contract;
    require_switched(node);
    const auto record = contract::is_name(name) ? node.find("/v1/contracts/" + name) : std::nullopt;
    if (!record)
        throw RefusedError{"There is no contract " + name +
                           ". `jotchain contract list` has the names."};
    const auto source = text_of(*record, "source");
    const auto chosen = options.tables.empty()
                            ? lang::list_undecided_histories(design::parse_edited_source(source))
                            : options.tables;
    if (chosen.empty())
        throw RefusedError{"No table of " + name +
                           " waits for a decision about its history. Name one with --table."};
    std::vector<design::Edit> edits;
    edits.reserve(chosen.size());
    for (const auto& table : chosen)
        edits.push_back({table, design::DecideHistory{!options.declines}});
    const auto next = design::correct_source(design::edit_source(source, edits));
    const auto file = name + ".jot";
    auto compiled = lang::compile(next.source);
    if (!compiled)
        throw RefusedError{"Nothing was registered, because the next version does not compile.\n" +
                           lang::format_diagnostic(compiled.error().front(), next.source, file)};
    for (const auto& correction : next.sentences) print_error("note: " + correction.text);
    register_next_version(options.common, {file, next.source, std::move(*compiled)});
}

}  // namespace

void add_contract_keep_history(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "contract keep-history",
         .summary = "Give the tables of a register a history, or say that they need none.",
         .details = "Only admins can do this. A table without a history forgets replaced private "
                    "values after a week, and `jotchain status` names it until an admin has "
                    "decided. The decision is the next version of the contract. With a history, a "
                    "deletion no longer erases, and admins erase unless the table names a role.",
         .example = "jotchain contract keep-history office"});
    auto& options = command.make_options<KeepHistoryOptions>();
    command.add_text("contract", options.contract, "name of the contract").required();
    command.add_list("--table NAME", options.tables,
                     "table to decide about (default: those that `jotchain status` names)");
    command.add_flag("--decline", options.declines, "say that the tables need no history");
    add_common_options(command, options.common, {.node = true, .wallet = true});
    command.set_action([&options] { decide_about_history(options); });
}

}  // namespace programs
