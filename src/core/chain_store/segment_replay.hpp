// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>
#include <string_view>

#include "chain_store/derived_file.hpp"

namespace chain_store {

/// Reads the blocks that follow a block from the files in `segments/`.  It ends at the first block
/// that does not continue the chain or conflicts with the pinned block.  So it ignores the segments
/// of a branch that the operator has left.
class SegmentReplay {
  public:
    SegmentReplay(StoreFolder folder, const chain::BlockSummary& after,
                  std::optional<ledger::Checkpoint> pinned);

    /// Returns nullopt at the end, and from then on.
    std::optional<chain::Block> next();

  private:
    bool open_next_file();
    std::optional<chain::Block> read_block();

    StoreFolder folder_;
    std::optional<ledger::Checkpoint> pinned_;
    ledger::Checkpoint previous_;
    std::int64_t next_number_;
    std::uint64_t skipped_bytes_;  // at the beginning of the next file
    bool has_ended_;
    bool has_read_from_file_ = false;
    disk::Mapping mapping_;
    std::string_view unread_;
};

}  // namespace chain_store
