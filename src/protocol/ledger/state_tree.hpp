// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <span>

#include "ledger/base_file.hpp"
#include "ledger/state.hpp"
#include "ledger/state_log.hpp"

namespace ledger {

struct LeafChange {
    enum class Effect : std::uint8_t { none, added, replaced, deleted };

    StoredLeaf leaf;
    bool deletes = false;
    Effect effect = Effect::none;  // set by StateTree::write_with
};

/// The Merkle trees of a state (SPEC section 3, State roots).  Changed paths are in the log, and
/// refer to unchanged subtrees of the base.  An object serves one thread, and can throw
/// DamagedFile.
class StateTree {
  public:
    /// Requires: both outlive this object.
    StateTree(const BaseFile& base, const StateLog& log) : base_{&base}, log_{log} {}

    /// Requires: the subtree is a leaf.
    [[nodiscard]] StoredLeaf read_leaf(const Subtree& subtree);
    /// The sides of a group have the hash zero, because most callers need at most one of them.
    [[nodiscard]] StoredFork read_sides(const Subtree& subtree, std::size_t depth);
    [[nodiscard]] MerklePath path_to(Subtree root, const base::Hash& key);
    /// Appends the changed paths and returns the new root.  Each node is hashed and written once,
    /// and a change without effect writes nothing.  Requires: the key hashes are in strict order.
    [[nodiscard]] Subtree write_with(const Subtree& root, std::span<LeafChange* const> changes,
                                     StepWriter& step);

  private:
    [[nodiscard]] Subtree with_hash(const Subtree& subtree, std::size_t depth) const;
    Subtree update(const Subtree& old, std::span<LeafChange* const> changes, std::size_t depth,
                   StepWriter& step);
    Subtree join(const StoredFork& sides, std::size_t depth, StepWriter& step) const;

    const BaseFile* base_;
    LogReader log_;
};

}  // namespace ledger
