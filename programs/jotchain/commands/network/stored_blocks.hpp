// SPDX-License-Identifier: Apache-2.0
// For the commands that change the chain of a stopped node.
#pragma once
#include <string>
#include <vector>

#include "store/data_dir.hpp"

namespace programs {

/// Returns the paths of the files of blocks, those with the newest blocks first.
std::vector<std::string> list_block_files(const std::string& home);

/// Throws UsageError if the node is running.
store::DataDir lock_data_dir(const std::string& home);

}  // namespace programs
