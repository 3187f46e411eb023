// SPDX-License-Identifier: Apache-2.0
#include "devnet/demo/demo.hpp"

#include "cli/command_line.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

void add_demo(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "demo",
         .summary = "Run a demo network of several nodes in its own directory.",
         .details = "Three nodes on this machine create records and refuse invalid transactions. A "
                    "fourth node joins later with the magnet link.",
         .example = "jotchain demo --keep"});
    auto& options = command.make_options<devnet::DemoOptions>();
    command.add_text("--folder DIR", options.folder,
                     "directory for the data directories of the nodes; replaces the files of an "
                     "earlier demo");
    command.add_number("--difficulty NUMBER", options.difficulty, {0, std::int64_t{1} << 52},
                       "expected number of attempts to mine a block (default: what one thread of "
                       "this machine does in a second)");
    command.add_flag("--keep", options.keep,
                     "import sample data, and let the nodes continue to run");
    command.add_flag("--trace", options.trace, "write a detailed log of each node to its node.log");
    command.add_flag("--json", options.json, "print the result as one JSON document");
    options.report = print;
    command.set_action([&options] { devnet::run_demo(options); });
}

}  // namespace programs
