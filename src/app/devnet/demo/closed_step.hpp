// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <string>

#include "devnet/demo/demo.hpp"

namespace devnet {

/// Runs a closed network with one node, and shows what a stranger gets from it.  Deletes its files.
void show_closed_network(const DemoOptions& options,
                         const std::function<void(const std::string&)>& line);

}  // namespace devnet
