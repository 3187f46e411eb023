// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <optional>

#include "chain/valid_block.hpp"

namespace engine {

/// Lets miners take turns in a busy network whose `interval_seconds` is 1.
///
/// Blocks are at least one second apart, so in such a network the difficulty never rises.  Without
/// turns, every miner would find its own block at the start of each second.  All nodes would
/// execute all of them, and the witnesses would vote for different ones, so finality would stop.
///
/// With N miners, the last N blocks show who is active.  The one whose last block is the oldest
/// begins in the next second.  The others follow after some seconds, in case it has stopped.
///
/// A miner without one of these blocks never waits.  So a miner that ignores the turns can delay
/// the others only for N blocks.  A block that replaces one of the same height delays nobody again.
/// A miner that has missed its turn is no longer active.  Turns belong to wallets, because a miner
/// can replace its key after each block.
class MinerTurns {
  public:
    static constexpr std::int64_t kTurnSeconds = 2;
    static constexpr std::int64_t kTurnsMax = 3;  // for which a miner waits
    /// A network is busy for kBusySeconds after a block that has this many transactions, or whose
    /// time is almost too far ahead.  In other networks, turns would only delay transactions.
    static constexpr std::int64_t kBusyTransactions = 32;
    static constexpr std::int64_t kBusySeconds = 60;

    /// Call this when the chain has new blocks above `common`.
    void tip_changed(const chain::ValidBlock& common, const chain::ValidBlock& tip,
                     const base::KeyId& own_key, base::Time now);
    [[nodiscard]] bool must_wait(base::Time now) const {
        return grew_at_ <= now && now < begins_at_;
    }

  private:
    struct Miner {
        base::KeyId key;
        base::WalletId wallet;
    };
    /// Returns how many active miners have waited longer, or nullopt if this one is not active.
    [[nodiscard]] std::optional<std::int64_t> count_earlier(const base::KeyId& key) const;

    std::map<base::Height, Miner> miners_;  // of the last blocks
    base::Height highest_;                  // of all tips so far
    base::Time grew_at_;                    // when the chain reached that height
    base::Time busy_until_;
    base::Time begins_at_;  // our turn
};

}  // namespace engine
