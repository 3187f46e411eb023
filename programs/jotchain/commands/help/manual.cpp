// SPDX-License-Identifier: Apache-2.0
#include "cli/man_page.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

void add_manual(cli::CommandLine& line) {
    auto& command = line.add({.name = "manual",
                              .summary = "Print the source of the man page.",
                              .details = "The Debian package installs it for `man jotchain`.",
                              .example = "jotchain manual | man -l -"});
    command.set_action([&line] { print(write_man_page(line)); });
}

}  // namespace programs
