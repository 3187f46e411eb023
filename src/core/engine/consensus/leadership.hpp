// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>

#include "engine/consensus/leader_failures.hpp"
#include "engine/consensus/leader_watch.hpp"
#include "engine/consensus/vote_delays.hpp"
#include "engine/handler.hpp"

namespace engine {

/// What the miner of this node does about the leader (see chain/follow_up.hpp).
enum class Role {
    no_leader,  // the next block must be a full one
    leads,      // it adds follow-up blocks
    follows,    // it leaves the next block to the leader
    competes,   // it searches for a full block, because the leader has failed
};

/// Judges the leader of a network with protocol version 2, for the miner and the witness of this
/// node.
class Leadership : public Handler {
  public:
    /// `miner` is the key with which this node mines.
    Leadership(const Context& context, const Pool& pool, std::optional<base::KeyId> miner)
        : Handler{context}, pool_{pool}, miner_{miner} {}

    /// Call this at the end of each step, before the other functions.  `can_judge` is false while
    /// this node itself is the reason for a delay.
    void update(bool can_judge, bool finality_pending, bool is_block_due);
    /// Notices a leader that signs two follow-up blocks with the same parent.
    void block_added(const chain::ValidBlock& block);

    [[nodiscard]] Role role() const;
    /// Returns true if another node leads and gives no reason for doubt.  Otherwise the pool must
    /// execute its deferred transactions, and `update` must be called again: this node may have to
    /// mine, and a leader is not at fault if it leaves out invalid transactions.
    [[nodiscard]] bool relies_on_leader() const { return relies_on_leader_; }
    /// Returns true if a witness should not vote for follow-up blocks now.  Work alone does not
    /// replace a censor, because its blocks are justified before a competitor has found a nonce.
    [[nodiscard]] bool vetoes_follow_ups() const;
    /// Returns how long a miner waits for the votes for a checkpoint.
    [[nodiscard]] std::int64_t vote_seconds() const;
    void describe(View& view) const;

  private:
    void read_tip();
    void add_failure(const base::WalletId& leader, bool is_equivocation);

    const Pool& pool_;
    std::optional<base::KeyId> miner_;
    VoteDelays delays_;
    LeaderWatch watch_;
    LeaderFailures failures_;
    base::BlockId tip_;  // of which the next two fields tell
    std::optional<base::WalletId> leader_;
    bool has_competitors_ = false;  // other wallets have the role `miner`
    bool is_late_ = false;
    bool relies_on_leader_ = false;
    std::optional<base::WalletId> last_leader_;
    std::optional<base::Time> replaced_at_;  // when the lead has last gone to another wallet
};

}  // namespace engine
