// SPDX-License-Identifier: Apache-2.0
// For the commands that change the chain of a stopped node.
#pragma once
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "chain/block.hpp"
#include "store/data_dir.hpp"

namespace launch {

/// Returns the paths of the files of blocks, those with the newest blocks first.
std::vector<std::string> list_block_files(const std::string& home);

/// Throws UsageError if the node is running.
store::DataDir lock_data_dir(const std::string& home);

/// Returns the height of the block with this id, if the data directory contains the block.
std::optional<std::int64_t> find_height(const std::string& home, const base::BlockId& id);
/// Returns the blocks whose time is more than a minute ahead of the clock.
std::map<base::BlockId, chain::Header> find_future_blocks(const std::string& home);

}  // namespace launch
