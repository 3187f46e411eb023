// SPDX-License-Identifier: Apache-2.0
#include "ledger/state_tree.hpp"

#include <algorithm>

namespace ledger {

namespace {

/// Requires: `old` is empty, or is `old_leaf` and has the key of the change.
Subtree replace_leaf(const Subtree& old, const StoredLeaf& old_leaf, LeafChange& change,
                     StepWriter& step) {
    using enum LeafChange::Effect;
    if (change.deletes) {
        if (!old.is_empty()) change.effect = deleted;
        return {};
    }
    if (old_leaf == change.leaf) return old;
    change.effect = old.is_empty() ? added : replaced;
    return Subtree::at(step.append(change.leaf), Subtree::kLogLeaf, change.leaf.hash());
}

}  // namespace

StoredLeaf StateTree::read_leaf(const Subtree& subtree) {
    if (subtree.kind() == Subtree::kLogLeaf)
        return read_stored<StoredLeaf>(log_, subtree.position());
    return stored_value<StoredLeaf>(base_->leaves_of(subtree));
}

StoredFork StateTree::read_sides(const Subtree& subtree, std::size_t depth) {
    if (depth >= kKeyHashBits) log_.report_damage();
    const auto position = subtree.position();
    if (subtree.kind() == Subtree::kLogFork) return read_stored<StoredFork>(log_, position);
    if (subtree.kind() == Subtree::kBaseFork) return base_->fork(position);
    const auto left = count_left_leaves(base_->leaves_of(subtree), depth);
    const auto right = subtree.kind() - left;
    return {left == 0 ? Subtree{} : Subtree::at(position, left),
            right == 0 ? Subtree{} : Subtree::at(position + left, right)};
}

Subtree StateTree::with_hash(const Subtree& subtree, std::size_t depth) const {
    if (!subtree.is_group() || subtree.hash != base::Hash{}) return subtree;
    const auto hash = hash_group(base_->leaves_of(subtree), depth);
    if (!hash) base_->bytes().report_damage();
    return {subtree.reference, *hash};
}

MerklePath StateTree::path_to(Subtree root, const base::Hash& key) {
    MerklePath path;
    for (std::size_t depth = 0; root.has_sides(); ++depth) {
        const auto sides = read_sides(root, depth);
        const auto side = side_of(key, depth);
        path.siblings.push_back(with_hash(sides.at(1 - side), depth + 1).hash);
        root = sides.at(side);
    }
    if (root.is_empty()) return path;
    const auto leaf = read_leaf(root);
    path.leaf = MerklePath::Leaf{leaf.key_hash, leaf.value_hash};
    return path;
}

Subtree StateTree::write_with(const Subtree& root, std::span<LeafChange* const> changes,
                              StepWriter& step) {
    return with_hash(update(root, changes, 0, step), 0);
}

Subtree StateTree::update(const Subtree& old, std::span<LeafChange* const> changes,
                          std::size_t depth, StepWriter& step) {
    if (changes.empty()) return old;
    StoredFork before{};
    if (old.has_sides()) {
        before = read_sides(old, depth);
    } else {
        const auto leaf = old.is_empty() ? StoredLeaf{} : read_leaf(old);
        LeafChange& first = *changes.front();
        if (changes.size() == 1 && (old.is_empty() || leaf.key_hash == first.leaf.key_hash))
            return replace_leaf(old, leaf, first, step);
        if (depth >= kKeyHashBits) log_.report_damage();
        before.at(side_of(leaf.key_hash, depth)) = old;
    }
    const auto middle = std::ranges::partition_point(changes, [&](const LeafChange* change) {
        return side_of(change->leaf.key_hash, depth) == 0;
    });
    const auto left = update(before[0], {changes.begin(), middle}, depth + 1, step);
    const auto right = update(before[1], {middle, changes.end()}, depth + 1, step);
    if (left.reference == before[0].reference && right.reference == before[1].reference) return old;
    return join({left, right}, depth, step);
}

Subtree StateTree::join(const StoredFork& sides, std::size_t depth, StepWriter& step) const {
    const auto& [left, right] = sides;
    // A subtree with one leaf is this leaf.
    if (left.is_empty() && !right.has_sides()) return right;
    if (right.is_empty() && !left.has_sides()) return left;
    const StoredFork fork{with_hash(left, depth + 1), with_hash(right, depth + 1)};
    return Subtree::at(step.append(fork), Subtree::kLogFork, hash_fork(fork));
}

}  // namespace ledger
