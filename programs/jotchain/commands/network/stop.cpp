// SPDX-License-Identifier: Apache-2.0
#include "client/errors.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/cli/io.hpp"
#include "programs/jotchain/commands/network/background.hpp"

namespace programs {

using namespace client;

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
