// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "cli/command_line.hpp"
#include "setup/new_network.hpp"

namespace programs {

/// Adds the options that set the parameters of the network.
void add_network_options(cli::Command& command, setup::NewNetwork& options);

}  // namespace programs
