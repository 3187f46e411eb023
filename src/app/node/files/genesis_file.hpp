// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "chain/chain.hpp"
#include "log/logger.hpp"

namespace node {

inline constexpr std::size_t kGenesisBytesMax = 8 << 20;

/// Returns true if the text begins with block 0 of a closed network.  Does not validate it.
bool begins_closed_network(std::string_view text);

/// The first blocks of a network.
struct GenesisBlocks {
    chain::ValidBlockPtr genesis;
    std::vector<chain::Block> registrations;  // blocks 1 and 2; none in a closed network
};

/// Validates the text of a genesis file and logs the result.  `name` is the file name for messages.
/// Throws StartupError if the file is not valid.
GenesisBlocks read_genesis_file(const std::string& name, const std::string& text, base::Time now,
                                logging::Logger& log);

}  // namespace node
