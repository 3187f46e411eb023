// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "cli/command_line.hpp"
#include "cli/common_options.hpp"
#include "cli/settings.hpp"
#include "client/wallets/key_files.hpp"
#include "client/wallets/passphrases.hpp"
#include "launch/mail_settings.hpp"
#include "launch/outsider_settings.hpp"
#include "launch/sign_on_settings.hpp"
#include "ledger/organisations/organisation.hpp"
#include "node/node.hpp"

namespace launch {

// What the commands `node`, `join` and `setup` share.

struct NodeOptions {
    cli::CommonOptions common;
    node::Options node;
    bool detach = false;            // return when the node is ready; it continues in the background
    client::Passphrase passphrase;  // of the wallet, if the user has entered it already
    std::string previous_passphrase_file;
    std::optional<bool> lsd;   // sets `node.lsd` or `node.no_lsd`
    std::string join_name;     // for a request to join; empty: the name of the wallet
    std::string organisation;  // likewise; may be empty
    ledger::Post post = ledger::Post::staff;
    OutsiderSettings outsiders;  // sets `node.vouchers`
    MailOptions mail;            // sets `node.mail`
    SignOnOptions sign_on;       // sets `node.sign_on`
    cli::SettingSources sources;
    cli::Configuration configuration;  // where the values above come from
};

/// Adds the options of a node.  When the action of the command runs, `options` also has the values
/// from the configuration file and the environment.
void add_node_options(cli::Command& command, NodeOptions& options);

/// Throws UsageError if the options do not fit together.  Writes addresses in their normal form.
void check_node_options(NodeOptions& options);

/// Opens the wallet if the node needs it.
client::NodeKeys open_keys(NodeOptions& options);

/// Returns false if the data directory has no network yet.
bool has_closed_network(const std::string& home);

}  // namespace launch
