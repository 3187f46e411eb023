// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace programs {

/// Returns the text of `jotchain --version`.  Its first line has only the number, for scripts.
std::string describe_version();

}  // namespace programs
