// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/commands/network/background.hpp"
#include "programs/jotchain/commands/network/setup.hpp"

namespace programs {

void add_node(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "node",
         .summary = "Run the node of a data directory.",
         .details = "The node runs until it receives SIGINT or SIGTERM. The data directory must "
                    "belong to a network: see `jotchain network create` and `jotchain join`. "
                    "Its settings can also come from jotchain.toml and the environment: see "
                    "`jotchain config check --help`.",
         .example = "jotchain node --mine --detach"});
    auto& options = command.make_options<launch::NodeOptions>();
    launch::add_node_options(command, options);
    command.set_action([&options] {
        finish_setup_and_run(options);
        if (options.detach) warn_of_missing_role(options.common);
    });
}

}  // namespace programs
