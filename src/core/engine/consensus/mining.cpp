// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/mining.hpp"

#include <algorithm>
#include <iterator>

#include "engine/peers/gate.hpp"

namespace engine {

namespace {

/// Returns true while a witness that has recovered its votes must leave out the next block, or
/// needs a younger final one.  An idle network would need hours for these blocks, and the next
/// failure of a witness would delay users.
bool does_witness_need_blocks(const Voting& voting, const chain::Chain& chain) {
    const auto& tip = *chain.tip();
    if (!voting.has_recovered() || !chain::has_follow_ups(tip.rules)) return false;
    const bool skips_next = tip.height() <= voting.recovery().value().found().target;
    const bool do_others_vote = tip.height().value - chain.justified()->height().value <
                                chain::follow_up_window(tip.params());
    return std::ranges::any_of(voting.voters(), [&](const Voter& voter) {
        return (skips_next || (do_others_vote && voter.needs_new_block(chain))) &&
               voting.is_witness(voter);
    });
}

/// Returns the keys that further blocks can make witnesses.  A key that may not vote would ask for
/// blocks without end.  In version 1, these blocks also end the wait after a recovery.
std::vector<base::KeyId> list_ready_keys(const Voting& voting, const chain::ValidBlock& tip) {
    std::vector<base::KeyId> keys;
    for (const auto& voter : voting.voters())
        if (voter.last_vote() || (voting.has_recovered() && !chain::has_follow_ups(tip.rules)))
            keys.push_back(voter.key());
    return keys;
}

}  // namespace

const Leadership& Mining::judge_leader() {
    const auto& tip = *chain_.tip();
    // Other miners do not know that the witness of this node needs blocks.  So unless the node can
    // add them, nothing is in progress, and no leader is late.
    const bool may_mine = policy_.permission(tip, now_, cache_).may_sign;
    const auto own_keys = may_mine ? list_ready_keys(voting_, tip) : std::vector<base::KeyId>{};
    situation_ = {.is_catching_up = sync_.is_catching_up(now_),
                  .clock_is_wrong = is_clock_wrong(),
                  .has_peers = !peers_.empty(),
                  .finality_pending = is_finality_pending(chain_, own_keys, cache_),
                  .pending_gas = pool_.gas(),
                  .revision = {pool_.revision(), chain_.votes().size()},
                  // No new block can lead to a pinned one.
                  .is_paused = pauses_.any() || chain_.missing_pin().has_value() ||
                               lacks_first_blocks(chain_),
                  .time_needed = pool_.time_needed(now_)};
    leadership_.update(!situation_.is_catching_up && !situation_.clock_is_wrong &&
                           !situation_.is_paused,
                       situation_.finality_pending,
                       chain::has_follow_ups(tip.rules) && is_empty_block_due(tip, now_));
    situation_.role = leadership_.role();
    if (awaits_votes()) situation_.vote_seconds = leadership_.vote_seconds();
    if (may_mine && does_witness_need_blocks(voting_, chain_)) {
        situation_.finality_pending = true;
        if (situation_.role == Role::follows) situation_.role = Role::competes;
    }
    return leadership_;
}

void Mining::update() {
    const auto decision = policy_.decide(*chain_.tip(), situation_, now_, cache_);
    if (const auto* stop = std::get_if<StopMining>(&decision)) outbox_.add(*stop);
    if (const auto* request = std::get_if<RequestDraft>(&decision)) outbox_.add(*request);
}

std::optional<chain::Draft> Mining::make_draft(std::int64_t gas_max) {
    judge_leader();
    const auto& tip = chain_.tip();
    if (!policy_.may_draft(*tip, situation_, now_, cache_)) return std::nullopt;
    auto entries = chain_.votes_for_next_block(*tip);
    std::ranges::move(pool_.transactions_for_next_block(gas_max), std::back_inserter(entries));
    return policy_.draft(tip, entries, situation_, gas_max, now_, cache_);
}

void Mining::describe(View& view) {
    const auto& permission = policy_.permission(*chain_.tip(), now_, cache_);
    leadership_.describe(view);
    view.miner = policy_.key();
    view.may_mine = permission.may_sign;
    view.is_only_miner = permission.is_only_miner;
    view.is_mining = policy_.is_mining();
    view.is_catching_up = situation_.is_catching_up;
    view.finality_pending = situation_.finality_pending;
}

/// A leader must not be able to stop all other miners with old times.  So a miner believes its
/// follow-up blocks only when the witnesses have ignored some blocks of its own.
bool Mining::is_clock_wrong() const {
    constexpr std::int64_t kIgnoredBlocks = 3;
    if (clock_.error() == 0) return false;
    const auto& tip = *chain_.tip();
    return situation_.clock_is_wrong || !clock_.rests_on_follow_ups() ||
           (tip.miner() == policy_.key() &&
            tip.height().value - chain_.justified()->height().value >=
                kIgnoredBlocks * tip.params().checkpoint_interval);
}

bool Mining::awaits_votes() const {
    const auto& tip = *chain_.tip();
    if (!chain::has_follow_ups(tip.rules) || newest_checkpoint(chain_).id() != tip.id() ||
        chain_.justified()->id() == tip.id())
        return false;
    auto possible = chain::voters_of(tip);
    for (const auto& [id, valid] : chain_.votes())
        if (valid.vote.target.height >= tip.height() && valid.vote.target.id != tip.id())
            std::erase(possible, valid.vote.jws.kid);
    for (const auto& voter : voting_.voters())
        if (const auto& last = voter.last_vote(); last && last->target > tip.height())
            std::erase(possible, voter.key());
    return ledger::two_thirds(possible.size(), chain::voters_of(tip).size());
}

}  // namespace engine
