// SPDX-License-Identifier: Apache-2.0
#include "cli/command_line.hpp"
#include "client/contract_source.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

namespace {

void expand_contract(const std::string& file) {
    auto expansion = client::compile_file(file).contract.expansion;
    while (expansion.ends_with('\n')) expansion.pop_back();
    if (expansion.empty())
        print_error("note: " + file + " has no declaration that generates code.");
    else
        print(expansion);
}

}  // namespace

void add_contract_expand(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "contract expand",
                  .summary = "Show the actions and functions that the collections of a contract "
                             "generate.",
                  .example = "jotchain contract expand calibration.jot"});
    auto& file = command.make_options<std::string>();
    command.add_text("file", file, "source of the contract").required();
    command.set_action([&file] { expand_contract(file); });
}

}  // namespace programs
