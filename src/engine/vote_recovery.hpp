// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "chain/chain.hpp"
#include "engine/voter.hpp"
#include "wire/messages.hpp"

namespace engine {

inline constexpr std::int64_t kRecoveryConnectSeconds = 20;    // for peers to connect
inline constexpr std::int64_t kRecoveryListSeconds = 3;        // for the pending votes of a peer
inline constexpr std::int64_t kRecoveryStrangerSeconds = 600;  // without a downloaded block

/// Finds the last vote of a witness that was restored from a backup.
///
/// A witness without `votes.json` normally waits for a new final block (see Voter).  The only
/// witness of a network would wait permanently.  It must not vote at once either: it would make the
/// old chain of its backup final, beside the chain that it has made final since.  So it first gets
/// the blocks and the pending votes of every peer that it can reach, and neither mines nor votes
/// meanwhile.  The operator has confirmed that the old node signs no further votes.
///
/// A peer says in `hello` which checkpoint is justified.  The recovery waits for this checkpoint
/// even if the peer disconnects.  Anyone can claim one, so the recovery gives up on strangers after
/// kRecoveryStrangerSeconds.  It never gives up on a member, because an operator can end a delay,
/// but cannot undo a second final chain.  For the same reason, at least one member must have
/// answered: a stranger could claim that there are no later blocks.
///
/// The class counts ticks and does not read the time, which often jumps on a new machine.
class VoteRecovery {
  public:
    struct Peer {
        wire::PeerId id;
        const wire::Hello* hello = nullptr;  // null if it has not arrived
        bool is_member = false;
    };
    enum class State { starting, no_member, waits_for_member, waits_for_stranger, done };

    /// `found` is the result of earlier starts.  With `is_only_member`, the operator has
    /// confirmed that there is no member to ask.
    VoteRecovery(VoteMemory found, bool is_only_member)
        : found_{found}, is_only_member_{is_only_member} {}

    /// Requires: a key of this node has signed the vote.
    void vote_found(const ledger::Vote& vote);
    /// Call this once per second.  `is_busy` says that blocks arrive, or that the node cannot take
    /// any now.
    void tick(const std::vector<Peer>& peers, const chain::Chain& chain, bool is_busy);

    [[nodiscard]] State state() const { return state_; }
    /// The highest source and the highest target of the votes so far.
    [[nodiscard]] const VoteMemory& found() const { return found_; }
    /// Returns a line for the log.
    [[nodiscard]] std::string describe() const;

  private:
    /// Returns true if the node has all that this peer has.
    bool update_peer(const Peer& peer, const chain::Chain& chain);

    VoteMemory found_;
    bool is_only_member_;
    State state_ = State::starting;
    std::int64_t seconds_ = 0;
    std::int64_t idle_seconds_ = 0;  // since the node was last busy
    /// For each connected peer: for how long the node has had its blocks.
    std::map<wire::PeerId, std::int64_t> seconds_in_sync_;
    bool has_asked_member_ = false;
    base::Height claimed_by_members_;
    base::Height claimed_by_strangers_;
};

/// Returns true if no block can become final without the votes of these keys.
bool are_votes_needed(const std::vector<base::KeyId>& keys, const chain::Chain& chain);

}  // namespace engine
