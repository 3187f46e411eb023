// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "cli/command_line.hpp"
#include "client/node.hpp"
#include "client/wallets/wallet_location.hpp"

namespace cli {

/// Options that many commands share.  Tasks get only the wallet's location or the node.
struct CommonOptions : client::WalletLocation {
    /// Returns the node of --node, of $JOTCHAIN_NODE, or of api.url in the data directory.  Throws
    /// UsageError if there is none.  The first result is kept, so that a command has one login.
    /// The options must not change afterwards.
    [[nodiscard]] const client::Node& node() const;

    std::string node_url;  // of --node, or empty
    bool json = false;     // print JSON instead of text
    std::string force;     // the doubts that --force answers

  private:
    mutable std::optional<client::Node> node_;
};

/// What a command uses besides the data directory.
struct CommandUses {
    bool node = false;        // adds --node
    bool wallet = false;      // adds --wallet and --passphrase-file
    bool passphrase = false;  // adds --passphrase-file
    bool json = true;         // adds --json
};

/// Adds --home and the options for what the command uses.
void add_common_options(Command& command, CommonOptions& options, CommandUses uses = {});

}  // namespace cli
