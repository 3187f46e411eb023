// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "chain_store/chain_store.hpp"

namespace chain_store {

/// Validates blocks that are known to be final, from block 0 on, and saves them in the ordinary
/// store of a node.  The node runs on a provisional store meanwhile.
///
/// One thread at a time may use it.  After an exception, only `is_damaged` may be called.
class HistoryStore {
  public:
    /// Continues after the last saved block.  It ignores later blocks in `blocks.log`, because
    /// `keep` may have written them, and then they need not be final.
    HistoryStore(disk::Disk& disk, const chain::ValidBlockPtr& genesis, const StoreOptions& options,
                 ledger::TxVerifiers* verifiers = nullptr);

    /// The newest valid block.
    [[nodiscard]] const chain::BlockSummary& last() const { return *last_; }
    /// Validates the next block.  Saves often enough that the memory stays bounded.
    base::RuleResult<void> add(chain::Block block, base::Time now);
    void save();
    /// Writes a part of the next base.  Returns false if none is due, or if it needs more than
    /// `free_bytes`.
    bool write_base_step(std::int64_t free_bytes);
    /// Stores a block above `last`, which the node validates when it opens the store.
    void keep(const chain::Block& block) { store_.append(block); }
    [[nodiscard]] bool is_damaged() const { return !store_.damage().empty(); }

  private:
    void use(const chain::SavedBlock& saved);

    ChainStore store_;
    chain::ValidBlockPtr last_;
    ledger::ValidationCache cache_;
    std::size_t unsaved_bytes_ = 0;  // estimated memory of the blocks since the last save
};

}  // namespace chain_store
