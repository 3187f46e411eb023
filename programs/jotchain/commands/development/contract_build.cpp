// SPDX-License-Identifier: Apache-2.0
#include <fmt/core.h>

#include "cli/command_line.hpp"
#include "client/contract_source.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;
using base::Json;

namespace {

struct ContractBuildOptions {
    std::string file;
    bool json = false;
};

void build_contract(const ContractBuildOptions& options) {
    const auto source = compile_file(options.file);
    Json::Array payloads;
    for (const auto& action : source.contract.actions) {
        (void)workbench::make_function(action);  // throws if no network would register the action
        payloads.push_back(lang::payload(action, source.text));
    }
    if (options.json) return print_json(Json{std::move(payloads)});
    for (const auto& action : source.contract.actions)
        print(fmt::format("{} version {}: {} instructions, {} memory cells, {} bytes; "
                          "collections: {}; roles: {}",
                          action.name, action.version, action.lines.size(), action.cells,
                          oisc::encode(action.image).size(),
                          action.collections.empty() ? "none" : join(action.collections),
                          action.roles.empty() ? "any" : join(action.roles)));
}

}  // namespace

void add_contract_build(cli::CommandLine& line) {
    auto& command = line.add({.name = "contract build",
                              .summary = "Compile a contract, and show the program of each action.",
                              .example = "jotchain contract build library.jot"});
    auto& options = command.make_options<ContractBuildOptions>();
    command.add_text("file", options.file, "source of the contract").required();
    command.add_flag("--json", options.json,
                     "print the payloads of the tokens that would be registered");
    command.set_action([&options] { build_contract(options); });
}

}  // namespace programs
