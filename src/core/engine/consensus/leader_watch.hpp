// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <optional>

#include "chain/valid_block.hpp"
#include "engine/transactions/pool.hpp"

namespace engine {

/// How long a node waits for the leader.  Whole seconds suffice, because only failures take so
/// long.
inline constexpr std::int64_t kPatienceSeconds = 3;

/// Notices a leader that has stopped, or that leaves out transactions or votes.  It measures three
/// waits: of the oldest pending transaction, of one height that should become final, and of a block
/// that is due for another reason.
///
/// A leader with a backlog is not at fault, and replacing it would only add work.  So while blocks
/// are large, a wait counts less, and that of a transaction begins when it has become the oldest.
/// A censor that fills its own blocks gains only this factor.
class LeaderWatch {
  public:
    /// The leader is busy for kBusySeconds after a block that has this many entries or a quarter
    /// of the gas that the network allows, or that has used up the limits of its second.
    static constexpr std::int64_t kBusyEntries = 256;
    static constexpr std::int64_t kBusySeconds = 10;
    static constexpr std::int64_t kBusyFactor = 4;

    struct Facts {
        /// False if there is no leader, or if this node cannot judge it now.  Then no wait counts.
        bool is_watching = true;
        std::optional<Pool::Oldest> transaction = std::nullopt;
        bool finality_pending = false;
        bool is_block_due = false;    // even without transactions and votes
        std::int64_t vote_delay = 0;  // seconds: see VoteDelays
    };
    /// Call this in each step of the engine.
    void update(const chain::ValidBlock& tip, const Facts& facts, base::Time now);

    /// Both return seconds, or nullopt if nothing waits.
    [[nodiscard]] std::optional<std::int64_t> transaction_wait() const { return transaction_wait_; }
    [[nodiscard]] std::optional<std::int64_t> longest_wait() const { return longest_wait_; }

  private:
    void update_transaction(const std::optional<Pool::Oldest>& oldest, base::Time now);
    void update_finality(const chain::ValidBlock& tip, bool is_pending, base::Time now);

    struct AwaitedHeight {
        base::Height height;
        base::Time since;
        bool was_restarted = false;
    };

    base::BlockId tip_;
    base::WalletId leader_;
    base::Time last_update_;
    std::optional<base::Time> watching_since_;
    base::Time busy_until_;
    std::optional<Pool::Oldest> transaction_;  // with the time at which it has become the oldest
    std::optional<AwaitedHeight> awaited_;
    std::optional<base::Time> due_since_;
    std::optional<std::int64_t> transaction_wait_;
    std::optional<std::int64_t> longest_wait_;
};

}  // namespace engine
