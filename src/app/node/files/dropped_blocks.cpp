// SPDX-License-Identifier: Apache-2.0
#include "node/files/dropped_blocks.hpp"

#include <fstream>

#include "os/whole_file.hpp"

namespace node {

namespace {

constexpr const char* kDroppedBlocksFile = "/dropped_blocks";

}  // namespace

std::set<base::BlockId> read_dropped_blocks(const std::string& home) {
    std::set<base::BlockId> ids;
    std::ifstream file{home + kDroppedBlocksFile};
    for (std::string line; std::getline(file, line);)
        if (const auto id = base::id_from_hex<base::BlockId>(line)) ids.insert(*id);
    return ids;
}

void add_dropped_blocks(const std::string& home, std::set<base::BlockId> ids) {
    ids.merge(read_dropped_blocks(home));
    std::string text;
    for (const auto& id : ids) text += id.hex() + '\n';
    os::write_file(home + kDroppedBlocksFile, text, 0600);
}

}  // namespace node
