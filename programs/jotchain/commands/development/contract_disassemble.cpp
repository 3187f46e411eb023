// SPDX-License-Identifier: Apache-2.0
#include "cli/command_line.hpp"
#include "client/contract_source.hpp"
#include "lang/disassembler.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

struct ContractDisassembleOptions {
    std::string file;
    std::string action;
};

}  // namespace

void add_contract_disassemble(cli::CommandLine& line) {
    auto& command = line.add({.name = "contract disassemble",
                              .summary = "Show the machine instructions of an action.",
                              .example = "jotchain contract disassemble library.jot lend_book"});
    auto& options = command.make_options<ContractDisassembleOptions>();
    command.add_text("file", options.file, "source of the contract").required();
    command.add_text("action", options.action, "action to show").required();
    command.set_action([&options] {
        const auto source = compile_file(options.file);
        const auto& action = find_action(source, options.action);
        print(lang::disassemble(action.image, action.lines));
    });
}

}  // namespace programs
