// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/voting.hpp"

#include <algorithm>
#include <utility>

#include "engine/peers/gate.hpp"
#include "ledger/members.hpp"

namespace engine {

Voting::Voting(const Context& context, const Connections& connections,
               const PrivateValues& private_values, const RollCall& roll_call, const Sync& sync,
               const std::vector<Witness>& witnesses, const std::optional<VoteMemory>& restored,
               bool is_only_member)
    : Handler{context},
      connections_{connections},
      private_values_{private_values},
      roll_call_{roll_call},
      sync_{sync} {
    auto found = restored.value_or(VoteMemory{});
    for (auto witness : witnesses) {
        // On a disk that was rolled back, the saved vote is only one of the earlier ones.
        if (restored && witness.last_vote) {
            found.source = std::max(found.source, witness.last_vote->source);
            found.target = std::max(found.target, witness.last_vote->target);
            witness.last_vote.reset();
        }
        voters_.emplace_back(witness);
    }
    const auto lacks_last_vote = [](const Witness& witness) { return !witness.last_vote; };
    if (restored || std::ranges::any_of(witnesses, lacks_last_vote))
        recovery_.emplace(found, is_only_member, restored.has_value());
    pauses_.set(Pause::vote_recovery, restored.has_value());
}

void Voting::begin_step() {
    for (auto& voter : voters_) voter.begin_step(*chain_.tip(), now_, clock_guard_.jump());
}

void Voting::request_votes(bool vetoes_follow_ups) {
    if (vetoes_follow_ups && chain::is_follow_up(newest_checkpoint(chain_))) return;
    const bool must_wait =
        pauses_.any() || lacks_first_blocks(chain_) || sync_.is_catching_up(now_);
    for (auto& voter : voters_)
        if (auto sign = voter.next_vote(chain_, must_wait, cache_)) outbox_.add(std::move(*sign));
}

void Voting::vote_seen(const ledger::Vote& vote) {
    for (auto& voter : voters_) {
        voter.vote_seen(vote);
        if (recovery_ && voter.key() == vote.jws.kid) recovery_->vote_found(vote);
    }
}

void Voting::early_vote_seen(const ledger::Vote& vote) {
    if (recovery_) vote_seen(vote);  // its block may never arrive
}

void Voting::tip_changed(const chain::ValidBlock& common) {
    for (auto& voter : voters_) voter.tip_changed(common, *chain_.tip());
}

bool Voting::is_witness(const Voter& voter) const {
    if (voter.status(chain_) != WitnessStatus::not_active) return true;
    const auto own = ledger::find_voting_key(chain_.tip()->state, voter.key(), cache_);
    return own && own->has_role;
}

SiteVoting Voting::find_readiness() const {
    if (voters_.empty()) return SiteVoting::no;
    const auto& voter = voters_.front();
    return voter.last_vote() && voter.status(chain_) != WitnessStatus::waits_for_height
               ? SiteVoting::yes
               : SiteVoting::waits;
}

std::set<base::WalletId> Voting::list_working_members() const {
    std::set<base::WalletId> members;
    if (const auto& table = roll_call_.table(); table.do_others_finalise())
        for (const auto& [wallet, site] : table.sites())
            if (site.is_present()) members.insert(wallet);
    return members;
}

std::set<base::WalletId> Voting::members_to_ask() const {
    const auto& tip = *chain_.tip();
    const auto can_vote = [&](const Voter& voter) {
        return is_witness(voter) || std::ranges::binary_search(tip.finality.voters, voter.key());
    };
    if (std::ranges::none_of(voters_, can_vote)) return {};
    std::set<base::WalletId> members;
    for (const auto& id : private_values_.known_members())
        if (const auto wallet = ledger::find_wallet(tip.state, id); wallet && !wallet->revoked)
            members.insert(id);
    for (const char* role : {"miner", "witness"})
        for (const auto& id : ledger::wallets_with_role(tip.state, role)) members.insert(id);
    for (const auto& voter : voters_)
        if (const auto own = cache_.wallets.find_by_key(tip.state, voter.key()))
            members.erase(own->id);
    return members;
}

void Voting::tick() {
    if (!recovery_) return;
    if (has_recovered()) return end_useless_wait();
    std::vector<VoteRecovery::Peer> peers;
    for (const auto peer : connections_.peers().all()) {
        const auto* hello = connections_.peers().hello(peer);
        const auto wallet = connections_.wallets().wallet_of(peer);
        // A member that does not admit this node has told it nothing about its votes.
        const bool is_silent = connections_.is_closed() && wallet && hello && is_blank(*hello);
        peers.push_back({peer, is_silent ? nullptr : hello, wallet});
    }
    const bool is_restored = pauses_.has(Pause::vote_recovery);
    auto other_pauses = pauses_;
    other_pauses.set(Pause::vote_recovery, false);
    const auto before = recovery_->state();
    recovery_->tick(peers, members_to_ask(), chain_,
                    other_pauses.any() || sync_.is_catching_up(now_), list_working_members());
    if (is_restored && recovery_->state() != before) outbox_.log(recovery_->describe());
    if (!has_recovered()) return;
    pauses_.set(Pause::vote_recovery, false);
    may_end_wait_ = is_restored && recovery_->has_asked_all();
    // If the other witnesses can make a block final, it is safer to wait for that block.
    for (auto& voter : voters_)
        if (voter.last_vote() || (may_end_wait_ && are_votes_needed(keys(), chain_)))
            voter.continue_after(recovery_->found());
        else
            voter.continue_later_after(recovery_->found());
}

/// The other witnesses are enough only if they vote.  Some may be offline, or restored as well.
void Voting::end_useless_wait() {
    if (!may_end_wait_) return;
    const auto justified = chain_.justified()->height();
    const bool is_stalled = std::exchange(justified_, justified) == justified &&
                            newest_checkpoint(chain_).height() > justified &&
                            !sync_.is_catching_up(now_);
    stalled_seconds_ = is_stalled ? stalled_seconds_ + 1 : 0;
    if (stalled_seconds_ < kRecoveryStallSeconds) return;
    may_end_wait_ = false;
    for (auto& voter : voters_) {
        if (voter.last_vote()) continue;
        voter.continue_after(recovery_->found());
        outbox_.log("The other witnesses make no block final, so this node votes again.");
    }
}

std::vector<base::KeyId> Voting::keys() const {
    std::vector<base::KeyId> keys;
    for (const auto& voter : voters_) keys.push_back(voter.key());
    return keys;
}

void Voting::describe(View& view) const {
    if (voters_.empty()) return;
    const auto& voter = voters_.front();
    view.witness = voter.status(chain_);
    if (recovery_) view.awaited = recovery_->awaited();
    if (voter.last_vote()) view.last_voted_height = voter.last_vote()->target;
}

}  // namespace engine
