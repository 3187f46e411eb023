// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "chain/chain.hpp"
#include "engine/consensus/voter.hpp"
#include "wire/messages.hpp"

namespace engine {

inline constexpr std::int64_t kRecoveryConnectSeconds = 20;    // for peers to connect
inline constexpr std::int64_t kRecoveryListSeconds = 3;        // for the pending votes of a peer
inline constexpr std::int64_t kRecoveryStrangerSeconds = 600;  // without a downloaded block
inline constexpr std::int64_t kRecoveryStallSeconds = 20;      // without the votes of the others

/// Finds the last vote of a witness that was restored from a backup, or has lost `votes.json`.
///
/// The lost node may have voted on any branch that it could reach.  So the witness first gets the
/// blocks and the pending votes of every peer, and waits for each member that is known to run a
/// node: one that is missing may be in another part of a split network, and have such votes.
///
/// After that, it normally still waits for a new final block (see Voter).  The only witness of a
/// network would wait permanently.  So after a restore, when the operator has confirmed that the
/// old node signs no further votes, it continues above the votes that it has found.
///
/// Behind NAT, a node can never connect to some members.  If the roll call shows them, and the
/// other witnesses finalise, the recovery ends without them.  A note cannot prove that no vote is
/// hidden, so the witness then always waits for a new final block.  That alone prevents a second
/// final chain.
///
/// A peer says in `hello` which checkpoint is justified.  The recovery waits for this checkpoint
/// even if the peer disconnects.  Anyone can claim one, so the recovery gives up on strangers after
/// kRecoveryStrangerSeconds.  It never gives up on a member, because an operator can end a delay,
/// but cannot undo a second final chain.  For the same reason, at least one member must have
/// answered after a restore: a stranger could claim that there are no later blocks.
///
/// The class counts ticks and does not read the time, which often jumps on a new machine.
class VoteRecovery {
  public:
    struct Peer {
        wire::PeerId id;
        const wire::Hello* hello = nullptr;         // null if it has not arrived
        std::optional<base::WalletId> wallet = {};  // nullopt for a stranger
    };
    enum class State {
        starting,
        no_member,
        waits_for_absent,
        waits_for_member,
        waits_for_stranger,
        done
    };

    /// `found` is the result of earlier starts.  With `is_only_member`, the operator has
    /// confirmed that members who are not connected have no later votes.
    VoteRecovery(VoteMemory found, bool is_only_member, bool is_restored = true)
        : found_{found}, is_only_member_{is_only_member}, is_restored_{is_restored} {}

    /// Requires: a key of this node has signed the vote.
    void vote_found(const ledger::Vote& vote);
    /// Call this once per second.  `is_busy` says that blocks arrive, or that the node cannot take
    /// any now.  `members` are the wallets whose nodes must answer, and `working` those for which
    /// a new final block can replace the answer.
    void tick(const std::vector<Peer>& peers, const std::set<base::WalletId>& members,
              const chain::Chain& chain, bool is_busy,
              const std::set<base::WalletId>& working = {});

    [[nodiscard]] State state() const { return state_; }
    /// The highest source and the highest target of the votes so far.
    [[nodiscard]] const VoteMemory& found() const { return found_; }
    /// The members whose nodes the recovery has not reached in its first seconds.
    [[nodiscard]] const std::vector<base::WalletId>& awaited() const { return awaited_; }
    /// Returns false if the recovery has ended without the answer of a working member.
    [[nodiscard]] bool has_asked_all() const { return has_asked_all_; }
    /// Returns a line for the log.
    [[nodiscard]] std::string describe() const;

  private:
    /// Returns true if the node has all that this peer has.
    bool update_peer(const Peer& peer, const chain::Chain& chain);

    VoteMemory found_;
    bool is_only_member_;
    bool is_restored_;
    State state_ = State::starting;
    bool has_asked_all_ = true;
    std::int64_t seconds_ = 0;
    std::int64_t idle_seconds_ = 0;  // since the node was last busy
    /// For each connected peer: for how long the node has had its blocks.
    std::map<wire::PeerId, std::int64_t> seconds_in_sync_;
    std::set<base::WalletId> asked_;
    std::vector<base::WalletId> awaited_;
    base::Height claimed_by_members_;
    base::Height claimed_by_strangers_;
};

/// Returns true if no block can become final without the votes of these keys.
bool are_votes_needed(const std::vector<base::KeyId>& keys, const chain::Chain& chain);

}  // namespace engine
