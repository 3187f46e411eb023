// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstddef>
#include <functional>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "base/hash.hpp"

namespace ledger {

/// For tries that need no root hash.
struct NoHasher {
    struct Hash {};
    template <class Value>
    static Hash leaf(const base::Hash&, const Value&) {
        return {};
    }
    static Hash node(const Hash&, const Hash&) { return {}; }
    static Hash empty() { return {}; }
};

/// An immutable map with hashes as keys.
///
/// It is a binary trie over the bits of the key, beginning with the highest bit of the first byte.
/// A subtree with only one leaf is replaced by this leaf, so the shape depends only on the keys,
/// not on the order in which they were added.
///
/// `put` and `erase` return a new trie, which shares everything but one path with the old one.  So
/// each block and each snapshot of the engine can have a version of its own.
///
/// `Hasher` defines the hash of each subtree (see RecordHasher).
template <class Value, class Hasher = NoHasher>
class Trie {
  public:
    using Hash = typename Hasher::Hash;
    using Leaf = std::pair<base::Hash, Value>;

    Trie() = default;

    [[nodiscard]] const Value* find(const base::Hash& key) const {
        const TreeNode* node = root_.get();
        for (std::size_t depth = 0; node != nullptr && !node->is_leaf(); ++depth)
            node = (bit(key, depth) ? node->right : node->left).get();
        return node != nullptr && node->leaf->first == key ? &node->leaf->second : nullptr;
    }
    [[nodiscard]] Trie put(const base::Hash& key, Value value) const {
        return Trie{insert(root_, 0, std::make_shared<const Leaf>(key, std::move(value)))};
    }
    struct Change {
        base::Hash key;
        std::shared_ptr<const Leaf> leaf;  // with this key; null erases the key
    };
    /// Gives the same result as `put` or `erase` for each change in turn, but copies each inner
    /// node only once.
    [[nodiscard]] Trie with(std::vector<Change> changes) const {
        std::ranges::stable_sort(changes, {}, &Change::key);
        return Trie{change_sorted(root_, 0, changes)};
    }
    [[nodiscard]] Trie put_all(std::vector<Leaf> leaves) const {
        std::vector<Change> changes;
        changes.reserve(leaves.size());
        for (auto& [key, value] : leaves)
            changes.push_back({key, std::make_shared<const Leaf>(key, std::move(value))});
        return with(std::move(changes));
    }
    [[nodiscard]] Trie erase(const base::Hash& key) const { return Trie{remove(root_, 0, key)}; }
    [[nodiscard]] Hash root_hash() const { return hash_of(root_); }

    /// The path from the root towards a key.  It proves that the key is in the trie, or that it is
    /// not.
    struct Path {
        std::vector<Hash> siblings;  // of the subtrees on the path, beginning at the root
        /// The leaf at the end of the path.  It can have another key that begins with the same
        /// bits.  Null if the path ends at an empty subtree.  Valid as long as the trie.
        const Leaf* leaf = nullptr;
    };
    [[nodiscard]] Path path_to(const base::Hash& key) const {
        Path path;
        const TreeNode* node = root_.get();
        for (std::size_t depth = 0; node != nullptr && !node->is_leaf(); ++depth) {
            const bool right = bit(key, depth);
            path.siblings.push_back(hash_of(right ? node->left : node->right));
            node = (right ? node->right : node->left).get();
        }
        path.leaf = node == nullptr ? nullptr : node->leaf.get();
        return path;
    }

    using Visitor = std::function<void(const base::Hash&, const Value&)>;
    /// Visits the leaves in the order of their keys.
    void for_each(const Visitor& visit) const { visit_all(root_.get(), visit); }

  private:
    struct TreeNode;
    using NodePtr = std::shared_ptr<const TreeNode>;
    struct TreeNode {
        std::shared_ptr<const Leaf> leaf;  // null for an inner node, which has two leaves or more
        NodePtr left;
        NodePtr right;
        [[no_unique_address]] Hash hash;
        [[nodiscard]] bool is_leaf() const { return leaf != nullptr; }
    };

    explicit Trie(NodePtr root) : root_{std::move(root)} {}

    static bool bit(const base::Hash& key, std::size_t depth) {
        return ((key.at(depth / 8) >> (7 - (depth % 8))) & 1U) != 0;
    }
    static Hash hash_of(const NodePtr& node) {
        return node == nullptr ? Hasher::empty() : node->hash;
    }
    static NodePtr make_leaf(std::shared_ptr<const Leaf> leaf) {
        const auto hash = Hasher::leaf(leaf->first, leaf->second);
        return std::make_shared<const TreeNode>(TreeNode{std::move(leaf), nullptr, nullptr, hash});
    }
    static NodePtr make_node(NodePtr left, NodePtr right) {
        const auto hash = Hasher::node(hash_of(left), hash_of(right));
        return std::make_shared<const TreeNode>(
            TreeNode{nullptr, std::move(left), std::move(right), hash});
    }
    /// Returns one side of a subtree.  A leaf lies on the side of its key, and the other is null.
    static const NodePtr& child(const NodePtr& node, std::size_t depth, bool is_right) {
        if (node == nullptr || (node->is_leaf() && bit(node->leaf->first, depth) == is_right))
            return node;
        return is_right ? node->right : node->left;
    }
    static NodePtr insert(const NodePtr& node, std::size_t depth,
                          std::shared_ptr<const Leaf> leaf) {
        if (node == nullptr || (node->is_leaf() && node->leaf->first == leaf->first))
            return make_leaf(std::move(leaf));
        const bool is_right = bit(leaf->first, depth);
        auto changed = insert(child(node, depth, is_right), depth + 1, std::move(leaf));
        return is_right ? make_node(child(node, depth, false), std::move(changed))
                        : make_node(std::move(changed), child(node, depth, true));
    }
    /// Returns the subtree with these two sides, which may be null.
    static NodePtr join(NodePtr left, NodePtr right) {
        if (left == nullptr && (right == nullptr || right->is_leaf())) return right;
        if (right == nullptr && left->is_leaf()) return left;
        return make_node(std::move(left), std::move(right));
    }
    static NodePtr change_sorted(const NodePtr& node, std::size_t depth,
                                 std::span<Change> changes) {
        if (changes.empty()) return node;
        if (auto& [key, leaf] = changes.back(); changes.front().key == key)
            return leaf ? insert(node, depth, std::move(leaf)) : remove(node, depth, key);
        const auto middle = std::ranges::partition_point(
            changes, [&](const Change& change) { return !bit(change.key, depth); });
        auto left = change_sorted(child(node, depth, false), depth + 1, {changes.begin(), middle});
        auto right = change_sorted(child(node, depth, true), depth + 1, {middle, changes.end()});
        return join(std::move(left), std::move(right));
    }
    static NodePtr remove(const NodePtr& node, std::size_t depth, const base::Hash& key) {
        if (node == nullptr) return node;
        if (node->is_leaf()) return node->leaf->first == key ? nullptr : node;
        const bool right = bit(key, depth);
        const NodePtr& old = right ? node->right : node->left;
        NodePtr side = remove(old, depth + 1, key);
        if (side == old) return node;
        return right ? join(node->left, std::move(side)) : join(std::move(side), node->right);
    }
    static void visit_all(const TreeNode* node, const Visitor& visit) {
        if (node == nullptr) return;
        if (node->is_leaf()) return visit(node->leaf->first, node->leaf->second);
        visit_all(node->left.get(), visit);
        visit_all(node->right.get(), visit);
    }

    NodePtr root_;
};

}  // namespace ledger
