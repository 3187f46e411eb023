// SPDX-License-Identifier: Apache-2.0
// The file `dropped_blocks` has the ids of stored blocks that the operator has given up, one in
// each line.  The files of blocks still have them and their descendants, so each start skips these.
#pragma once
#include <set>
#include <string>

#include "base/id.hpp"

namespace node {

std::set<base::BlockId> read_dropped_blocks(const std::string& home);
/// Keeps the earlier ids.
void add_dropped_blocks(const std::string& home, std::set<base::BlockId> ids);

}  // namespace node
