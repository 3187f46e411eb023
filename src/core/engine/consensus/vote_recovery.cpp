// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/vote_recovery.hpp"

#include <algorithm>

#include "engine/consensus/known_blocks.hpp"

namespace engine {

void VoteRecovery::vote_found(const ledger::Vote& vote) {
    if (state_ == State::done) return;  // Voter remembers later votes
    found_.source = std::max(found_.source, vote.source.height);
    found_.target = std::max(found_.target, vote.target.height);
}

bool VoteRecovery::update_peer(const Peer& peer, const chain::Chain& chain) {
    if (peer.hello == nullptr) return false;
    const auto& hello = *peer.hello;
    auto& claimed = peer.wallet ? claimed_by_members_ : claimed_by_strangers_;
    claimed = std::max(claimed, hello.justified);
    // The node does not download a chain with less work.  The peer lists the votes in it.
    auto& seconds = seconds_in_sync_[peer.id];
    if (hello.work < chain.tip()->work() || is_known(chain, hello.head, hello.height)) ++seconds;
    return seconds > kRecoveryListSeconds;
}

void VoteRecovery::tick(const std::vector<Peer>& peers, const std::set<base::WalletId>& members,
                        const chain::Chain& chain, bool is_busy,
                        const std::set<base::WalletId>& working) {
    ++seconds_;
    idle_seconds_ = is_busy ? 0 : idle_seconds_ + 1;
    std::erase_if(seconds_in_sync_, [&](const auto& known) {
        return std::ranges::find(peers, known.first, &Peer::id) == peers.end();
    });
    bool waits_for_member = false;
    bool waits_for_stranger = false;
    for (const auto& peer : peers) {
        if (!update_peer(peer, chain))
            (peer.wallet ? waits_for_member : waits_for_stranger) = true;
        else if (peer.wallet)
            asked_.insert(*peer.wallet);
    }
    // An earlier key of the wallet may have justified this checkpoint.
    const auto justified = chain.justified()->height();
    found_.target = std::max(found_.target, justified);
    // Without any work, a leader can have collected votes up to this height, and kept them secret.
    if (const auto& tip = *chain.tip(); chain::has_follow_ups(tip.rules))
        found_.target = std::max(
            found_.target, base::Height{justified.value + chain::follow_up_window(tip.params())});
    if (seconds_ < kRecoveryConnectSeconds) return;
    awaited_.clear();
    for (const auto& member : members)
        if (!is_only_member_ && !asked_.contains(member) &&
            std::ranges::count(peers, member, &Peer::wallet) == 0)
            awaited_.push_back(member);
    has_asked_all_ = awaited_.empty();
    std::erase_if(awaited_, [&](const auto& member) { return working.contains(member); });
    if (waits_for_member || claimed_by_members_ > justified)
        state_ = State::waits_for_member;
    else if ((waits_for_stranger || claimed_by_strangers_ > justified) &&
             idle_seconds_ < kRecoveryStrangerSeconds)
        state_ = State::waits_for_stranger;
    else if (is_restored_ && asked_.empty() && !is_only_member_)
        state_ = State::no_member;
    else if (!awaited_.empty())
        state_ = State::waits_for_absent;
    else if (!is_busy)
        state_ = State::done;
}

std::string VoteRecovery::describe() const {
    const std::string waits = "restored from a backup: the node neither mines nor votes until it ";
    switch (state_) {
        case State::starting: return waits + "has asked its peers for its earlier votes";
        case State::no_member:
            return waits + "has reached the node of a member. Pass the address of one with --peer. "
                           "If no other node runs with a wallet, start this one once with "
                           "--only-member.";
        case State::waits_for_absent:
            return waits + "has reached the nodes of all members. `jotchain status` names those "
                           "that are missing.";
        case State::waits_for_member: return waits + "has the blocks and votes of a member";
        case State::waits_for_stranger:
            return waits + "has the blocks and votes of a peer without a wallet, or none has "
                           "arrived for 10 minutes";
        case State::done: break;
    }
    return "restored from a backup: the node has caught up, and votes only above block " +
           std::to_string(found_.target.value);
}

bool are_votes_needed(const std::vector<base::KeyId>& keys, const chain::Chain& chain) {
    const auto& voters = chain.tip()->finality.voters;
    const auto others = std::ranges::count_if(
        voters, [&](const auto& voter) { return std::ranges::find(keys, voter) == keys.end(); });
    return !ledger::two_thirds(static_cast<std::size_t>(others), voters.size());
}

}  // namespace engine
