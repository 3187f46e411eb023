// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>

#include "chain/chain.hpp"

namespace engine {

/// Estimates the memory that the blocks of the best chain above the last final one need.
///
/// A node saves only final blocks, so these blocks and their states stay in memory while finality
/// stands still.  At the limit, the node takes no more transactions.  It still takes blocks and
/// votes, because nothing else can end this situation.
class UnfinalMemory {
  public:
    explicit UnfinalMemory(std::int64_t bytes_max) : bytes_max_{bytes_max} {}

    /// Call this when the chain has new blocks above `common`.
    void tip_changed(const chain::ValidBlock& common, const chain::Chain& chain);

    [[nodiscard]] std::int64_t bytes() const { return bytes_; }
    /// Returns false while blocks become final in time, however large they are.
    [[nodiscard]] bool is_full() const { return is_stalled_ && bytes_ > bytes_max_; }

  private:
    std::int64_t bytes_max_;
    std::map<base::Height, std::int64_t> blocks_;
    std::int64_t bytes_ = 0;
    bool is_stalled_ = false;
};

/// Returns true if more checkpoints are above the last final block than when all witnesses vote.
bool is_finality_late(const chain::ValidBlock& tip, const chain::ValidBlock& final);

}  // namespace engine
