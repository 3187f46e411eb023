// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "jose/secret.hpp"

namespace programs {

/// Asks on the terminal for a secret that belongs into this data directory, or reads the first line
/// of stdin.  Before that, it throws if the directory cannot be used.
jose::Secret ask_for_secret(const std::string& home, const std::string& prompt);

}  // namespace programs
