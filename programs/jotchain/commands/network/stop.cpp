// SPDX-License-Identifier: Apache-2.0
#include <filesystem>

#include "backup/own_files.hpp"
#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "client/errors.hpp"
#include "launch/stopping.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

using namespace client;

namespace {

void stop(const cli::CommonOptions& common) {
    if (!launch::stop_node(common.home))
        throw UsageError{"No node is running in " + common.home + '.'};
    if (std::filesystem::exists(common.home + '/' + backup::kUnsentFile))
        print_error(std::string{"warning: "} + backup::kUnsentWarning);
    if (!common.json) print("Stopped the node in " + common.home + '.');
}

}  // namespace

void add_stop(cli::CommandLine& line) {
    auto& command = line.add({.name = "stop",
                              .summary = "Stop the node of a data directory, and wait until it has "
                                         "ended.",
                              .details = "The node first sends its last changes to the place of "
                                         "its backups. The command warns if that has failed.",
                              .example = "jotchain stop"});
    auto& common = command.make_options<cli::CommonOptions>();
    add_common_options(command, common);
    command.set_action([&common] { stop(common); });
}

}  // namespace programs
