// SPDX-License-Identifier: Apache-2.0
// How a node knows that a block from a peer is an ancestor of its snapshot.
#pragma once
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "chain/valid_block.hpp"
#include "wire/messages.hpp"

namespace engine {

/// The blocks that a node lacks because it has started from a snapshot.
struct MissingHistory {
    base::Height end;  // of the first block that it has
    base::Hash root;   // of the Merkle tree of the ids below `end`
};
/// Requires: the chain that ends with `tip` begins at a snapshot.
MissingHistory missing_history(const chain::ValidBlock& tip);

/// Returns true if the ids in `known`, followed by those of the answer, are the first ids of the
/// history.  Requires: the answer has an id.
bool proves_ids(const wire::OldIds& answer, chain::MerkleList known, const MissingHistory& history);

/// Returns true if the id covers every byte of the block.  Then its sender is not to blame for any
/// rule that it breaks.
bool matches_id(const chain::Block& block, const base::BlockId& id);

/// Joins the lines of several messages into blocks.  It keeps at most one incomplete block.
class BlockAssembler {
  public:
    /// Returns the blocks that are complete now.  `ids` begins with that of the incomplete block.
    /// Returns nullopt if a token has another id, or if a block exceeds the limits of the protocol.
    std::optional<std::vector<chain::Block>> add(std::vector<std::string> lines,
                                                 std::span<const base::BlockId> ids);
    /// The number of lines of the incomplete block.
    [[nodiscard]] std::int64_t lines() const {
        return block_ ? 1 + std::ssize(block_->entries) : 0;
    }

  private:
    std::optional<chain::Block> block_;
    std::int64_t bytes_ = 0;  // of `block_`
};

}  // namespace engine
