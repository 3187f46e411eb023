// SPDX-License-Identifier: Apache-2.0
#include "cli/setting_texts.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

void add_config_example(cli::CommandLine& line) {
    auto& command = line.add({.name = "config example",
                              .summary = "Print a configuration file that explains each setting.",
                              .details = "All settings are comments that show the default.",
                              .example = "jotchain config example > ~/.jotchain/jotchain.toml"});
    auto& for_service = command.make_options<bool>();
    command.add_flag("--service", for_service,
                     "print /etc/jotchain/jotchain.toml as the package installs it, which sets the "
                     "port of the API to 8001");
    command.set_action([&line, &for_service] {
        std::map<std::string, cli::OptionValues> active;
        if (for_service) active["--api-port"] = {"8001"};
        print(write_example_config(line.get("node"), active));
    });
}

}  // namespace programs
