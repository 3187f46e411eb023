// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "cli/command_line.hpp"
#include "client/common_options.hpp"

namespace cli {

/// What a command uses besides the data directory.
struct CommandUses {
    bool node = false;        // adds --node
    bool wallet = false;      // adds --wallet and --passphrase-file
    bool passphrase = false;  // adds --passphrase-file
};

/// Adds --home, --json and the options for what the command uses.
void add_common_options(Command& command, client::CommonOptions& options, CommandUses uses = {});

}  // namespace cli
