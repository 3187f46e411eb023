// SPDX-License-Identifier: Apache-2.0
#include "cli/setting_texts.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

void add_config_reference(cli::CommandLine& line) {
    auto& command =
        line.add({.name = "config reference",
                  .summary = "Print the reference of all settings in Markdown.",
                  .details = "CONFIGURATION.md in /usr/share/doc/jotchain contains the same text.",
                  .example = "jotchain config reference | less"});
    command.set_action([&line] { print(write_settings_reference(line.get("node"))); });
}

}  // namespace programs
