// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "node/node.hpp"
#include "programs/jotchain/common_options.hpp"

namespace programs {

// What the commands `node` and `join` share.

struct NodeOptions {
    CommonOptions common;
    node::Options node;
    bool detach = false;
    std::string
        previous_passphrase_file;  // return when the node is ready; it continues in the background
};

void add_node_options(Command& command, NodeOptions& options);

/// Runs the node until it is stopped, or until it is ready with `detach`.  `link` is the network to
/// join; null if the data directory has one already.
void run_node(NodeOptions options, const wire::Magnet* link);

}  // namespace programs
