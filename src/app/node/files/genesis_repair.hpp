// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "chain/chain.hpp"
#include "log/logger.hpp"

namespace node {

/// Writes the genesis file again with the first blocks of the first segment.  Returns false and
/// changes nothing if the data directory has no valid copy of them.
bool repair_genesis_file(const std::string& home, base::Time now, logging::Logger& log);

}  // namespace node
