// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/hash.hpp"

namespace chain {

/// A Merkle tree of RFC 6962 to which leaves can be appended.  It keeps only the roots of its
/// complete subtrees.  A leaf is H(0x00 ‖ data), a node H(0x01 ‖ left ‖ right), and the empty tree
/// H("").
class MerkleList {
  public:
    MerkleList() = default;
    /// Requires: there is one peak for each bit that is set in `size`.
    MerkleList(std::vector<base::Hash> peaks, std::uint64_t size)
        : peaks_{std::move(peaks)}, size_{size} {}

    void append(std::string_view data);
    [[nodiscard]] base::Hash root() const;
    /// Returns the root of the largest complete subtree that ends with the last leaf.  Requires:
    /// the list is not empty.
    [[nodiscard]] const base::Hash& last_subtree() const { return peaks_.back(); }
    [[nodiscard]] std::uint64_t size() const { return size_; }
    [[nodiscard]] const std::vector<base::Hash>& peaks() const { return peaks_; }

  private:
    std::vector<base::Hash> peaks_;  // roots of the complete subtrees, the largest first
    std::uint64_t size_ = 0;
};

base::Hash merkle_root(const std::vector<std::string>& leaves);
/// Returns the hash of a node that is not a leaf.
base::Hash merkle_node(const base::Hash& left, const base::Hash& right);

/// Returns the audit path of a leaf (RFC 6962 section 2.1.1), beginning at the leaf.  Requires:
/// index < leaves.size().
std::vector<base::Hash> merkle_path(const std::vector<std::string>& leaves, std::size_t index);
/// Returns the root of a tree with `size` leaves that has `data` as leaf `index` with this path.
/// Returns nullopt if the path does not have exactly the length that index and size require.
std::optional<base::Hash> root_of_path(std::string_view data, std::uint64_t index,
                                       std::uint64_t size, const std::vector<base::Hash>& path);

}  // namespace chain
