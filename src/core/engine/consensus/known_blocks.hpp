// SPDX-License-Identifier: Apache-2.0
// Questions about blocks that peers name.  Such a block may be in memory, in the archive, or before
// the snapshot from which the node has started.  No function here throws chain::BeforeSnapshot.
#pragma once
#include "chain/chain.hpp"

namespace engine {

/// Returns true if the node cannot tell which block its chain has at this height.
inline bool is_before_snapshot(const chain::Chain& chain, base::Height height) {
    return height.value > 0 && height < chain.tip()->first_height() &&
           chain.final()->ancestor(height) == nullptr;
}

/// Returns true if the final block at this height is no longer in memory.
inline bool is_archived(const chain::Chain& chain, base::Height height) {
    const auto& final = *chain.final();
    return height.value > 0 && height < final.height() && final.ancestor(height) == nullptr;
}

/// Returns true if the block is in memory, or in the archive at this height.
inline bool is_known(const chain::Chain& chain, const base::BlockId& id, base::Height height) {
    if (chain.find(id) != nullptr) return true;
    return is_archived(chain, height) && !is_before_snapshot(chain, height) &&
           chain.final()->id_at(height) == id;
}

inline bool is_known(const chain::Chain& chain, const chain::BlockToken& token) {
    return is_known(chain, token.id, token.header.height);
}

/// Returns true if the parent is not in memory, and so old that the node may have removed it.  Such
/// a block cannot continue the last final block, but its sender may be honest.
inline bool has_outdated_parent(const chain::Chain& chain, const chain::Header& header) {
    return chain.final()->archive != nullptr && header.height <= chain.final()->height().next() &&
           chain.find(header.prev) == nullptr;
}

}  // namespace engine
