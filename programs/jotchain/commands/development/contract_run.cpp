// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/development/contract_call.hpp"

namespace programs {

void add_contract_run(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "contract run",
         .summary = "Call an action of a contract, without submitting anything.",
         .details = "The command shows the events and the records that the call would write.",
         .example = "jotchain contract run library.jot lend_book '{\"id\":\"B1\"}'"});
    auto& options = command.make_options<CallOptions>();
    add_call_options(command, options);
    command.set_action([&options] { call_contract(options, workbench::Detail::nothing); });
}

}  // namespace programs
