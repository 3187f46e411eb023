// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/detached_blocks.hpp"

#include <utility>

namespace engine {

void DetachedBlocks::add(chain::Block block) {
    const auto parent = block.token.header.prev;
    by_parent_.emplace(parent, std::move(block));
}

void DetachedBlocks::parent_added(const base::BlockId& parent) {
    while (auto child = by_parent_.extract(parent)) ready_.push_back(std::move(child.mapped()));
}

std::optional<chain::Block> DetachedBlocks::take_next() {
    if (ready_.empty()) return std::nullopt;
    auto block = std::move(ready_.back());
    ready_.pop_back();
    return block;
}

}  // namespace engine
