// SPDX-License-Identifier: Apache-2.0
#include <iostream>

#include "cli/command_line.hpp"

namespace programs {

namespace {

struct HelpOptions {
    std::vector<std::string> command;
    bool all = false;
};

}  // namespace

void add_help(cli::CommandLine& line) {
    auto& command = line.add({.name = "help",
                              .summary = "Explain a command, or list the commands.",
                              .example = "jotchain help wallet new"});
    auto& options = command.make_options<HelpOptions>();
    const auto name = command.add_list("command", options.command,
                                       "name of the command (default: list the common commands)");
    command.add_flag("--all", options.all, "list all commands").excludes(name);
    command.set_action([&line, &options] {
        const bool is_short = options.command.empty() && !options.all;
        std::cout << (is_short ? line.write_short_help() : line.write_help(options.command));
    });
}

}  // namespace programs
