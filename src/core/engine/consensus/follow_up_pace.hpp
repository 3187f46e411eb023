// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "chain/follow_up.hpp"

namespace engine {

/// Spaces the follow-up blocks of a leader.  Each block costs all nodes several kilobytes for its
/// header and its votes.  So under steady load the leader collects transactions, but a lone one and
/// the blocks that make it final go at once.  This is a token bucket.
class FollowUpPace {
  public:
    static constexpr std::int64_t kBurstBlocks = 48;
    /// A large block shows that more transactions are coming, as in an import.  Without a pause,
    /// the blocks with only votes between its batches would use up the burst.
    static constexpr std::size_t kLargeBlockBytes = 128 << 10;

    /// The time from one block to the next under steady load: the least that the rules allow.
    static constexpr std::int64_t kIntervalMs = (1'000 / chain::kBlocksPerSecondMax) + 1;

    /// Returns the earliest time for the next block.
    [[nodiscard]] std::int64_t due_ms() const {
        return std::max(paid_until_ms_ - ((kBurstBlocks - 1) * kIntervalMs), paused_until_ms_);
    }
    void add_block(std::span<const std::string> entries, std::int64_t now_ms) {
        std::size_t bytes = 0;
        for (const auto& entry : entries) bytes += entry.size();
        if (bytes >= kLargeBlockBytes) paused_until_ms_ = now_ms + kIntervalMs;
        paid_until_ms_ = std::max(paid_until_ms_, now_ms) + kIntervalMs;
    }

  private:
    std::int64_t paid_until_ms_ = 0;
    std::int64_t paused_until_ms_ = 0;
};

}  // namespace engine
