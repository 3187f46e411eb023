// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <vector>

#include "chain/block.hpp"

namespace engine {

/// Keeps blocks from this node's own block log whose parent is missing, because a part of the log
/// was damaged.  When a peer has sent the parent, they are added to the chain, so the node
/// downloads only the damaged blocks.  Blocks from peers are never kept here.
class DetachedBlocks {
  public:
    void add(chain::Block block);
    /// Call this when the chain contains a new block.
    void parent_added(const base::BlockId& parent);
    /// Removes and returns a block whose parent is in the chain.  Returns nullopt if there is none.
    std::optional<chain::Block> take_next();
    [[nodiscard]] bool empty() const { return by_parent_.empty() && ready_.empty(); }

  private:
    std::multimap<base::BlockId, chain::Block> by_parent_;
    std::vector<chain::Block> ready_;
};

}  // namespace engine
