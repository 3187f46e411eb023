// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>

#include "chain_store/block_log.hpp"
#include "chain_store/final_blocks.hpp"

namespace chain_store {

/// Relates the records of `blocks.log` to heights: which of them a start must read, which can be
/// dropped, and which must be present so that `state/` can be deleted.
class LoggedBlocks {
  public:
    /// Opens the log.  The replay begins at the offset `from`.
    LoggedBlocks(StoreFolder folder, std::uint64_t from);

    // For the loop.

    /// Skips the blocks up to the height `saved`.  Returns nullopt at the end, and from then on.
    std::optional<chain::Block> next_to_replay(base::Height saved);
    void append_unsynced(base::Height height, std::string_view lines);
    /// Does nothing if all records are on the disk.  Any thread may call it.
    void sync();

    // For the thread that saves.

    /// Returns an offset before which no block is above this height.  It does not rely on the
    /// order of the records, because a child can come before its parent after a repair.
    [[nodiscard]] std::uint64_t offset_above(base::Height height) const;
    /// After this call, `offset_above` answers only for this height and later ones.
    void forget_up_to(base::Height height);
    /// Drops the leading records whose blocks are below `height`, but none from `offset_max` on.
    void drop_below(base::Height height, std::uint64_t offset_max);
    /// Rewrites the log if the part is damaged, or if a round has missed a saved block that is in
    /// no segment.  Returns true at the end of a round.  Requires: the segments are published.
    bool check_next_part(const FinalBlocks* saved);

  private:
    struct CheckRound {
        std::uint64_t offset = 0;
        base::Height expected{1};  // the next saved block that the log must have
        base::Height last{0};
    };

    /// Requires: `mutex_` is held.
    void note_record(base::Height height, std::uint64_t end);
    [[nodiscard]] CheckRound begin_round(const FinalBlocks* saved) const;
    void rewrite(const FinalBlocks* saved, std::uint64_t damaged_bytes);
    void report_damage(std::int64_t bytes, const std::string& copy, std::string_view remedy) const;

    StoreFolder folder_;
    BlockLog log_;
    std::atomic<bool> is_replayed_ = false;
    std::atomic<std::uint64_t> synced_end_ = 0;
    std::uint64_t droppable_end_ = 0;
    std::optional<base::Height> kept_height_;  // of the record at `droppable_end_`, if known
    std::optional<CheckRound> round_;

    mutable std::mutex mutex_;  // for appending, and for the members below
    std::uint64_t known_end_;   // of the records that were replayed or appended
    /// The offsets of the records that are higher than all before them.
    std::map<base::Height, std::uint64_t> offsets_;
};

}  // namespace chain_store
