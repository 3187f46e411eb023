// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include <algorithm>
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "registers/parser/parser.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

std::string format_contract_collection(const registers::Table& table) {
    std::vector<std::string> flags;
    if (table.is_owned) flags.emplace_back("owned");
    if (table.is_shared) flags.emplace_back("shared");
    if (table.has_private()) flags.emplace_back("private");
    return table.name + (flags.empty() ? "" : " (" + join(flags) + ')');
}

void print_contracts(const cli::CommonOptions& common) {
    const auto& node = common.node();
    const auto answer = node.get("/v1/contracts");
    if (common.json) return print_json(answer);
    for (const Json& one : list_of(answer, "contracts")) {
        const auto contract = registers::parse_register(one);
        print(fmt::format("{} version {}, {} in block {}", contract->name, contract->version,
                          contract->is_retired ? "retired" : "registered",
                          contract->is_retired ? number_of(one, "retired") : contract->height));
        std::vector<std::string> collections(contract->tables.size());
        std::ranges::transform(contract->tables, collections.begin(), format_contract_collection);
        print_row("  actions", join(contract->functions));
        print_row("  collections", collections.empty() ? "none" : join(collections));
    }
    std::vector<std::string> singles;
    const auto functions = node.get("/v1/state/functions");
    for (const auto& [key, record] : members_of(functions))
        if (!key.contains('@') && !record.find("contract") && !record.find("retired"))
            singles.push_back(key);
    print("Single functions, which no contract owns: " +
          (singles.empty() ? "none" : join(singles)));
}

}  // namespace

void add_contract_list(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "contract list",
         .summary = "List the contracts of the network, with their actions and collections.",
         .example = "jotchain contract list"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common, {.node = true});
    command.set_action([&common] { print_contracts(common); });
}

}  // namespace programs
