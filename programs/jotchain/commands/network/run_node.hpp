// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "launch/node_options.hpp"

namespace programs {

/// Runs the node until it is stopped, or until it is ready with `detach`.  `link` is the network to
/// join; null if the data directory has one already.
void run_node(launch::NodeOptions options, const wire::Magnet* link);

}  // namespace programs
