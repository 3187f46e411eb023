// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/contract_call.hpp"

namespace programs {

namespace {

struct ContractTraceOptions {
    CallOptions call;
    bool instructions = false;
};

}  // namespace

void add_contract_trace(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "contract trace",
                  .summary = "Call an action as `contract run` does, and show each statement.",
                  .details = "Each line shows a statement and the variables that it changed.",
                  .example = "jotchain contract trace library.jot lend_book '{\"id\":\"B1\"}'"});
    auto& options = command.make_options<ContractTraceOptions>();
    add_call_options(command, options.call);
    command.add_flag("--instructions", options.instructions,
                     "show each instruction of the machine instead");
    command.set_action([&options] {
        call_contract(options.call, options.instructions ? workbench::Detail::instructions
                                                         : workbench::Detail::statements);
    });
}

}  // namespace programs
