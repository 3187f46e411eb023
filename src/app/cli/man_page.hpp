// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "cli/command_line.hpp"

namespace cli {

/// Returns packaging/jotchain.1.in, completed with the commands and the settings of a node.
std::string write_man_page(const CommandLine& line);

}  // namespace cli
