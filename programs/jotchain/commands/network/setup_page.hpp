// SPDX-License-Identifier: Apache-2.0
// The part of `jotchain setup` that answers the page, and then runs the node.
#pragma once
#include <functional>
#include <optional>
#include <string>

#include "launch/node_options.hpp"
#include "programs/jotchain/commands/wallet/recovery_sheet.hpp"
#include "setup/new_network.hpp"
#include "setup/setup_link.hpp"

namespace programs {

struct SetupOptions {
    launch::NodeOptions node;
    setup::NewNetwork network;
    SheetOptions sheet;
    std::string template_name;  // empty: the page offers the built-in ones
    std::string invitation;     // the link of --join; empty: the page creates a network
    bool no_open = false;
    /// Set in the service of `setup --domain`.  The page then has the origin of the node, and all
    /// output goes to the journal.
    std::optional<setup::SetupLink> public_link;

    [[nodiscard]] bool is_public() const { return public_link.has_value(); }
};

/// Serves the page until the network is created or joined, and then runs the node until it is
/// stopped.  Calls `when_ready` once, on the loop thread of the node, with the link to sign in.
void create_and_run(SetupOptions options,
                    const std::function<void(const std::string&)>& when_ready);

/// Requires: the node runs, because only it knows which port it has got.
std::string find_sign_in_link(const launch::NodeOptions& options);

/// Returns the size for the key of the node, which is the largest that its network accepts.  With
/// an invitation, it asks the inviting node, and throws as setup::request_welcome does.
int choose_node_key_bits(const SetupOptions& options);

}  // namespace programs
