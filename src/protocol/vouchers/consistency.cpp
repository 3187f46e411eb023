// SPDX-License-Identifier: Apache-2.0
// A consistency proof is the audit path of the largest complete subtree that ends with the old
// tree.  The siblings to its left make up the old tree, and all siblings the new one.  The proof
// begins with the root of this subtree, unless that is the whole old tree.
#include "vouchers/consistency.hpp"

#include <bit>

namespace vouchers {

TreeHead tree_up_to(const chain::ValidBlock& tip, base::Height last) {
    return {last.value + 1, tip.summary_at(last).history.root()};
}

std::vector<base::Hash> prove_consistency(const chain::ValidBlock& tip, std::int64_t old_size,
                                          std::int64_t size) {
    if (old_size == 0 || old_size == size) return {};
    const base::Height last{old_size - 1};
    const auto leaves = static_cast<std::uint64_t>(old_size);
    auto proof = chain::history_path(tip, {size}, last);
    proof.erase(proof.begin(), proof.begin() + std::countr_zero(leaves));
    if (!std::has_single_bit(leaves))
        proof.insert(proof.begin(), tip.summary_at(last).history.last_subtree());
    return proof;
}

bool is_consistent(const TreeHead& old, const TreeHead& now, const std::vector<base::Hash>& proof) {
    if (old.size <= 0 || old.size > now.size) return false;
    if (old.size == now.size) return proof.empty() && old.root == now.root;
    if (proof.empty()) return false;
    const auto leaves = static_cast<std::uint64_t>(old.size);
    auto sibling = proof.begin();
    auto old_root = std::has_single_bit(leaves) ? old.root : *sibling++;
    auto new_root = old_root;
    const auto level = static_cast<unsigned>(std::countr_zero(leaves));
    auto index = (leaves - 1) >> level;
    for (auto last = static_cast<std::uint64_t>(now.size - 1) >> level; last > 0;
         last /= 2, index /= 2) {
        const bool is_right = index % 2 == 1;
        if (!is_right && index == last) continue;
        if (sibling == proof.end()) return false;
        if (is_right) old_root = chain::merkle_node(*sibling, old_root);
        new_root = is_right ? chain::merkle_node(*sibling, new_root)
                            : chain::merkle_node(new_root, *sibling);
        ++sibling;
    }
    return sibling == proof.end() && old_root == old.root && new_root == now.root;
}

}  // namespace vouchers
