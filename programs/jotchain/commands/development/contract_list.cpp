// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>
#include "cli/common_options.hpp"
#include "client/client.hpp"
#include "client/contract_source.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

std::string format_contract_collection(const base::JsonMember& collection) {
    std::vector<std::string> flags;
    for (const char* flag : {"owned", "shared", "private"})
        if (collection.value.find(flag)) flags.emplace_back(flag);
    return collection.name + (flags.empty() ? "" : " (" + join(flags) + ')');
}

void print_contracts(const cli::CommonOptions& common) {
    const auto& node = common.node();
    const auto answer = node.get("/v1/contracts");
    if (common.json) return print_json(answer);
    for (const Json& one : list_of(answer, "contracts")) {
        const bool is_retired = one.find("retired") != nullptr;
        print(fmt::format("{} version {}, {} in block {}", text_of(one, "name"),
                          number_of(one, "version"), is_retired ? "retired" : "registered",
                          number_of(one, is_retired ? "retired" : "height")));
        std::vector<std::string> collections;
        for (const auto& collection : members_of(member_of(one, "collections")))
            collections.push_back(format_contract_collection(collection));
        print_row("  actions", join(texts_of(one, "functions")));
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
