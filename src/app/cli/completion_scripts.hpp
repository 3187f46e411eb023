// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "cli/command_line.hpp"

namespace cli {

// Scripts that complete commands, options, the words of a choice, and file names.  They contain all
// names, so they never run the program.

std::string write_bash_completion(const CommandLine& line);
std::string write_zsh_completion(const CommandLine& line);
std::string write_fish_completion(const CommandLine& line);

}  // namespace cli
