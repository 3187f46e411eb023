// SPDX-License-Identifier: Apache-2.0
#include "cli/completion_scripts.hpp"
#include "programs/jotchain/cli/io.hpp"

namespace programs {

void add_completion(cli::CommandLine& line) {
    auto& command = line.add(
        {.name = "completion",
         .summary = "Print the script with which a shell completes commands and options.",
         .details = "The Debian package installs these scripts. Without it, load the script in the "
                    "start-up file of your shell. In zsh, run compinit first.",
         .example = "source <(jotchain completion bash)"});
    using Writer = std::string (*)(const cli::CommandLine&);
    auto& write = command.make_options<Writer>();
    command
        .add_choice<Writer>("shell", write,
                            {{"bash", cli::write_bash_completion},
                             {"zsh", cli::write_zsh_completion},
                             {"fish", cli::write_fish_completion}},
                            "bash, zsh or fish")
        .required();
    command.set_action([&line, &write] { print(write(line)); });
}

}  // namespace programs
