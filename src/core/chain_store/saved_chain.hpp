// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <memory>
#include <optional>

#include "chain_store/final_blocks.hpp"
#include "chain_store/generations.hpp"

namespace chain_store {

/// The content of the file `saved`.  Replacing this file commits a save.
struct SavePoint {
    std::uint64_t format = 0;
    base::BlockId pinned;  // when the block was saved; zeros if there was none
    base::Height first;
    base::Height last;
    std::uint64_t log_offset = 0;  // no earlier record of `blocks.log` is above `last`
};

/// Everything in `state/`: the final blocks and their states, up to the same height.  Only one
/// thread at a time may call it.
class SavedChain {
  public:
    /// Returns null if nothing is saved.  Throws ledger::DamagedFile.
    static std::unique_ptr<SavedChain> open(const StoreFolder& folder, const StoreOptions& options);
    [[nodiscard]] static bool has_older_format(const StoreFolder& folder);
    /// These replace the files in `state/` by a chain of one block.
    static void create(const StoreFolder& folder, const chain::ValidBlock& genesis);
    static void create(const StoreFolder& folder, const SnapshotStart& snapshot);
    static void remove(const StoreFolder& folder);

    SavedChain(const StoreFolder& folder, const SavePoint& point, const StoreOptions& options);

    /// Saves the blocks up to `final`, or none of them.  See SavePoint for `log_offset`.
    void save(const chain::ValidBlock& final, std::uint64_t log_offset);
    [[nodiscard]] chain::SavedBlock newest() const;
    [[nodiscard]] chain::ValidBlockPtr read_newest_block() const;
    /// Returns true if the saved blocks may not lead to the pinned block.
    [[nodiscard]] bool may_conflict_with_pinned() const;
    /// See Generations.  No base is due between a save that has failed and the next one.
    [[nodiscard]] std::optional<std::int64_t> due_base_bytes() const;
    /// Throws ledger::DamagedFile if the file `saved` is damaged or missing.
    void check_save_point() const;

    [[nodiscard]] const SavePoint& point() const { return point_; }
    [[nodiscard]] FinalBlocks& blocks() { return *blocks_; }
    [[nodiscard]] Generations& generations() { return generations_; }

  private:
    void append_up_to(const chain::ValidBlock& final);

    StoreFolder folder_;
    std::optional<ledger::Checkpoint> pinned_;
    SavePoint point_;
    std::shared_ptr<FinalBlocks> blocks_;
    Generations generations_;
    base::Height appended_;  // of the highest state that `generations_` has received
    bool has_uncommitted_blocks_ = false;
};

}  // namespace chain_store
