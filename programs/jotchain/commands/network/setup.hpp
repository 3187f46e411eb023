// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "launch/node_options.hpp"

namespace programs {

/// Runs the node.  First it does what `jotchain setup --domain` has left for it in the data
/// directory, such as serving the setup page.
void finish_setup_and_run(launch::NodeOptions options);

}  // namespace programs
