// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>

#include "chain/block_summary.hpp"
#include "ledger/trie.hpp"

namespace chain {

/// The position of an entry in a chain.
struct EntryPosition {
    base::Height height;
    int index = 0;  // within the block
};

struct RecentEntry : EntryPosition {
    bool is_applied = false;  // it is a transaction that no contract has refused
};

/// Finds the entries of the newest blocks of a chain.  It has all entries above the last final
/// block.  It also has some thousand earlier ones, so that a client that waits for finality finds
/// its transaction.  Cheap to copy, and a change does not affect the copies.
class RecentEntries {
  public:
    /// `first` is the height of the first block that will be added.
    explicit RecentEntries(base::Height first = {}) : newer_first_{first}, older_first_{first} {}

    /// Requires: the block is the child of the one that was added last.
    void add(const ExecutedBlock& block);
    /// Returns null if no block from `first_height` on contains the entry.
    [[nodiscard]] const RecentEntry* find(const base::EntryId& entry) const;
    [[nodiscard]] base::Height first_height() const { return older_first_; }

  private:
    ledger::Trie<RecentEntry> newer_;
    ledger::Trie<RecentEntry> older_;  // is dropped as a whole
    std::size_t newer_count_ = 0;
    base::Height newer_first_;
    base::Height older_first_;
};

}  // namespace chain
