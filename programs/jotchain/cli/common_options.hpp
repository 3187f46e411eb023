// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "programs/jotchain/command_line.hpp"

namespace programs {

/// Options that many commands share.
struct CommonOptions {
    std::string home;             // data directory of the node
    std::string wallet;           // name of a key file in `home` without .jwe; empty: "wallet"
    std::string passphrase_file;  // empty: $JOTCHAIN_PASSPHRASE, or a prompt
    std::string node_url;         // empty: $JOTCHAIN_NODE, or the node of `home`
    bool json = false;            // print JSON instead of text
};

/// What a command uses besides the data directory.
struct CommandUses {
    bool node = false;        // adds --node
    bool wallet = false;      // adds --wallet and --passphrase-file
    bool passphrase = false;  // adds --passphrase-file
};

/// Adds --home, --json and the options for what the command uses.
void add_common_options(Command& command, CommonOptions& options, CommandUses uses = {});

}  // namespace programs
