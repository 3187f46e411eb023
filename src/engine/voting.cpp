// SPDX-License-Identifier: Apache-2.0
#include "engine/voting.hpp"

namespace engine {

Voting::Voting(const Context& context, const Connections& connections, const Sync& sync,
               const std::vector<Witness>& witnesses, std::optional<VoteRecovery> recovery)
    : Handler{context},
      connections_{connections},
      sync_{sync},
      voters_{witnesses.begin(), witnesses.end()},
      recovery_{std::move(recovery)} {
    pauses_.set(Pause::vote_recovery, recovery_.has_value());
}

void Voting::begin_step() {
    for (auto& voter : voters_) voter.begin_step(*chain_.tip(), now_);
}

void Voting::request_votes() {
    const bool must_wait = pauses_.any() || sync_.is_catching_up(now_);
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

void Voting::tick() {
    if (!pauses_.has(Pause::vote_recovery)) return;
    std::vector<VoteRecovery::Peer> peers;
    for (const auto peer : connections_.peers().all())
        peers.push_back({peer, connections_.peers().hello(peer), connections_.is_member(peer)});
    auto other_pauses = pauses_;
    other_pauses.set(Pause::vote_recovery, false);
    const auto before = recovery_->state();
    recovery_->tick(peers, chain_, other_pauses.any() || sync_.is_catching_up(now_));
    if (recovery_->state() != before) outbox_.log(recovery_->describe());
    if (recovery_->state() != VoteRecovery::State::done) return;
    pauses_.set(Pause::vote_recovery, false);
    // If the other witnesses can make a block final, it is safer to wait for that block.
    for (auto& voter : voters_)
        if (voter.last_vote() || are_votes_needed(keys(), chain_))
            voter.continue_after(recovery_->found());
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
    if (voter.last_vote()) view.last_voted_height = voter.last_vote()->target;
}

}  // namespace engine
