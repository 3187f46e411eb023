// SPDX-License-Identifier: Apache-2.0
// Proves that the tree of block ids has only grown (RFC 6962 section 2.1.2).  The tree of size N
// has the blocks 0 to N - 1, so its root is the `history_root` of block N.
#pragma once
#include <cstdint>
#include <vector>

#include "chain/valid_block.hpp"

namespace vouchers {

struct TreeHead {
    std::int64_t size = 0;
    base::Hash root{};
};

/// Returns the tree that ends with this block of the chain.
TreeHead tree_up_to(const chain::ValidBlock& tip, base::Height last);

/// Requires: 0 <= old_size <= size <= the number of blocks.  Throws as the archive does.
std::vector<base::Hash> prove_consistency(const chain::ValidBlock& tip, std::int64_t old_size,
                                          std::int64_t size);
/// Returns false for an empty old tree, about which there is nothing to prove.
bool is_consistent(const TreeHead& old, const TreeHead& now, const std::vector<base::Hash>& proof);

}  // namespace vouchers
