// SPDX-License-Identifier: Apache-2.0
// How a node is stopped: by another process, and by a signal in its own.
#pragma once
#include <string>

#include "node/node.hpp"
#include "wire/magnet.hpp"

namespace launch {

/// Stops the node of a data directory, and waits until it has ended.  Returns false if none is
/// running.
bool stop_node(const std::string& home);

/// Runs the node until SIGINT or SIGTERM.  One thread waits for these signals; all others block
/// them.
///
/// The node's loop may be busy with a long contract call, a large block, or a terminal that accepts
/// no more output.  The process does not wait for it: everything that the node has confirmed is on
/// the disk, and the next start repairs files that were half written, as after a power failure.  So
/// the process ends after kShutdownTime, or at the next signal.
void run_until_signal(node::Node& node, const wire::Magnet* link);

}  // namespace launch
