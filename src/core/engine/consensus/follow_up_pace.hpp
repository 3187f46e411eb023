// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstdint>

#include "chain/follow_up.hpp"

namespace engine {

/// Spaces the follow-up blocks of a leader.  Each block costs all nodes several kilobytes for its
/// header and its votes.  So under steady load the leader collects transactions, but a lone one and
/// the blocks that make it final go at once.  This is a token bucket.
class FollowUpPace {
  public:
    static constexpr std::int64_t kBurstBlocks = 48;

    /// The time from one block to the next under steady load.  A transaction waits for up to two
    /// checkpoints, so it is final after about a second.
    static std::int64_t interval_ms(const ledger::Params& params) {
        return std::max(800 / (params.checkpoint_interval + 1),
                        1'000 / chain::kBlocksPerSecondMax + 1);
    }

    /// Returns the earliest time for the next block.
    [[nodiscard]] std::int64_t due_ms(std::int64_t interval_ms) const {
        return paid_until_ms_ - (kBurstBlocks - 1) * interval_ms;
    }
    void add_block(std::int64_t interval_ms, std::int64_t now_ms) {
        paid_until_ms_ = std::max(paid_until_ms_, now_ms) + interval_ms;
    }

  private:
    std::int64_t paid_until_ms_ = 0;
};

}  // namespace engine
