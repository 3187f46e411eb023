// SPDX-License-Identifier: Apache-2.0
#include "programs/jotchain/background.hpp"
#include "programs/jotchain/errors.hpp"
#include "programs/jotchain/io.hpp"

namespace programs {

namespace {

void stop(const CommonOptions& common) {
    if (!stop_node(common.home)) throw UsageError{"No node is running in " + common.home + '.'};
    if (!common.json) print("Stopped the node in " + common.home + '.');
}

}  // namespace

void add_stop(CommandLine& line) {
    auto& command = line.add({.name = "stop",
                              .summary = "Stop the node of a data directory, and wait until it has "
                                         "ended.",
                              .example = "jotchain stop"});
    auto& common = command.make_options<CommonOptions>();
    add_common_options(command, common);
    command.set_action([&common] { stop(common); });
}

}  // namespace programs
