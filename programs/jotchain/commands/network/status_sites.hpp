// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "client/node.hpp"

namespace programs {

/// Returns the lines with which `jotchain status` shows the table of sites.  There are none for a
/// single node, and if only the table would need a login.
std::vector<std::string> describe_sites(const client::Node& node);

}  // namespace programs
