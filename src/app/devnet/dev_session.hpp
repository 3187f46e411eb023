// SPDX-License-Identifier: Apache-2.0
// Runs a network for the author of a contract.  Whenever a file of the contract changes, its
// actions are registered again.  The session asks the node each time which actions it has, and
// keeps no list of its own.
#pragma once
#include <string>
#include <vector>

#include "devnet/network.hpp"

namespace devnet {

struct DevOptions {
    std::vector<std::string> files;
    DevNetworkOptions network;
    bool json = false;
};

/// Writes what happens to the log.  Returns after a stop signal.
void run_dev(const DevOptions& options);

}  // namespace devnet
