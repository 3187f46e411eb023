// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "client/wallets/passphrases.hpp"
#include "ledger/organisations/organisation.hpp"
#include "node/node.hpp"
#include "programs/jotchain/cli/common_options.hpp"
#include "programs/jotchain/commands/network/outsider_settings.hpp"

namespace programs {

// What the commands `node`, `join` and `setup` share.

struct NodeOptions {
    client::CommonOptions common;
    node::Options node;
    bool detach = false;            // return when the node is ready; it continues in the background
    client::Passphrase passphrase;  // of the wallet, if the user has entered it already
    std::string previous_passphrase_file;
    std::optional<bool> lsd;   // sets `node.lsd` or `node.no_lsd`
    std::string join_name;     // for a request to join; empty: the name of the wallet
    std::string organisation;  // likewise; may be empty
    ledger::Post post = ledger::Post::staff;
    OutsiderSettings outsiders;  // sets `node.vouchers`
    SettingSources sources;
    Configuration configuration;  // where the values above come from
};

/// Adds the options of a node.  When the action of the command runs, `options` also has the values
/// from the configuration file and the environment.
void add_node_options(Command& command, NodeOptions& options);

/// Throws UsageError if the options do not fit together.  Writes addresses in their normal form.
void check_node_options(NodeOptions& options);

/// Runs the node until it is stopped, or until it is ready with `detach`.  `link` is the network to
/// join; null if the data directory has one already.
void run_node(NodeOptions options, const wire::Magnet* link);

}  // namespace programs
