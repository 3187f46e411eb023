// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "engine/consensus/vote_recovery.hpp"
#include "engine/consensus/voter.hpp"
#include "engine/peers/connections.hpp"
#include "engine/sites/roll_call.hpp"
#include "engine/sync/sync.hpp"
#include "engine/transactions/private_values.hpp"

namespace engine {

/// Handles the votes of this node's witness keys.
class Voting : public Handler {
  public:
    /// For the last three arguments, see Options.  A node that was restored pauses until its
    /// recovery has ended.
    Voting(const Context& context, const Connections& connections,
           const PrivateValues& private_values, const RollCall& roll_call, const Sync& sync,
           const std::vector<Witness>& witnesses, const std::optional<VoteMemory>& restored,
           bool is_only_member);

    void begin_step();
    /// Asks the node to sign the votes that are due.  Call this at the end of each step.
    void request_votes(bool vetoes_follow_ups);
    /// The chain has accepted this vote, which can be of any witness.
    void vote_seen(const ledger::Vote& vote);
    /// This vote has a valid signature, but its block is not here.
    void early_vote_seen(const ledger::Vote& vote);
    void tip_changed(const chain::ValidBlock& common);
    void tick();

    [[nodiscard]] const std::vector<Voter>& voters() const { return voters_; }
    [[nodiscard]] const std::optional<VoteRecovery>& recovery() const { return recovery_; }
    /// Returns true if there was a recovery, and it has ended.
    [[nodiscard]] bool has_recovered() const {
        return recovery_ && recovery_->state() == VoteRecovery::State::done;
    }
    /// Returns true if the key is in the list of witnesses, or would enter it with a vote.
    [[nodiscard]] bool is_witness(const Voter& voter) const;
    [[nodiscard]] SiteVoting find_readiness() const;
    void describe(View& view) const;

  private:
    [[nodiscard]] std::vector<base::KeyId> keys() const;
    void end_useless_wait();
    /// Returns the wallets whose nodes could have a vote that this node has forgotten.
    [[nodiscard]] std::set<base::WalletId> members_to_ask() const;
    /// Returns the members that can make a block final without this node, if it reaches them.
    [[nodiscard]] std::set<base::WalletId> list_working_members() const;

    const Connections& connections_;
    const PrivateValues& private_values_;
    const RollCall& roll_call_;
    const Sync& sync_;
    std::vector<Voter> voters_;  // the current key of our wallet first
    std::optional<VoteRecovery> recovery_;
    bool may_end_wait_ = false;  // it was restored, and waits for a block that others make final
    base::Height justified_;     // at the last tick
    std::int64_t stalled_seconds_ = 0;
};

}  // namespace engine
