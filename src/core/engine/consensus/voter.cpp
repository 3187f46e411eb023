// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/voter.hpp"

#include <algorithm>

#include "base/waits.hpp"
#include "engine/consensus/clock_guard.hpp"

namespace engine {

namespace {

bool contains(const std::vector<base::KeyId>& sorted, const base::KeyId& id) {
    return std::ranges::binary_search(sorted, id);
}

/// Returns true if more blocks than usual have followed the height `from`.
bool has_jumped(const chain::ValidBlock& tip, base::Height from) {
    const auto interval = tip.params().checkpoint_interval;
    if (!chain::has_follow_ups(tip.rules)) return tip.height().value - from.value > interval;
    // Follow-up blocks are always fast.  Blocks that have left the memory are final.
    constexpr std::int64_t kFullBlocksMax = 4;
    std::int64_t full_blocks = 0;
    for (const auto* block = &tip; block && block->height() > from; block = block->parent.get())
        if (!chain::is_follow_up(*block)) ++full_blocks;
    return full_blocks > std::max(interval, kFullBlocksMax);
}

/// Returns true if no node can have accepted the block at this time.  Its own time does not show
/// that, because a miner can date it ahead (rule 3.13).
bool was_mined_after(const chain::ValidBlock& block, base::Time time) {
    return block.header().iat.seconds > time.seconds + block.params().future_seconds_max;
}

}  // namespace

const chain::ValidBlock& newest_checkpoint(const chain::Chain& chain) {
    const auto& tip = *chain.tip();
    const auto interval = tip.params().checkpoint_interval;
    // After a start, the oldest block in memory need not be a checkpoint.
    const base::Height height{tip.height().value / interval * interval};
    return *tip.ancestor(std::max(height, chain.final()->height()));
}

void Voter::begin_step(const chain::ValidBlock& tip, base::Time now, std::int64_t clock_jump) {
    const base::Time clock{now.seconds + clock_jump};
    // A clock that was far ahead at the start must not make the witness wait for that time.
    if (!started_ || clock.seconds + kJumpSecondsMax < started_->seconds) started_ = clock;
    if (now != now_) height_before_ = tip.height();
    now_ = now;
}

void Voter::tip_changed(const chain::ValidBlock& common, const chain::ValidBlock& tip) {
    const auto from = std::min(common.height(), height_before_);
    const auto& params = tip.params();
    if (has_jumped(tip, from))
        votes_from_ = {now_.seconds + kSettleIntervals * params.interval_seconds};
}

void Voter::vote_seen(const ledger::Vote& vote) {
    if (vote.jws.kid == key_ && last_vote_)
        continue_after({vote.source.height, vote.target.height});
}

void Voter::continue_after(const VoteMemory& found) {
    const auto known = last_vote_.value_or(found);
    last_vote_ = {std::max(known.source, found.source), std::max(known.target, found.target)};
}

std::optional<SignVote> Voter::next_vote(const chain::Chain& chain, bool is_catching_up,
                                         ledger::ValidationCache& cache) {
    const auto settle_seconds = kSettleIntervals * chain.tip()->params().interval_seconds;
    if (is_catching_up || base::is_waiting_until(votes_from_, settle_seconds, now_))
        return std::nullopt;
    const auto& target = newest_checkpoint(chain);
    const auto& final = *chain.final();
    if (target.height() <= final.height()) return std::nullopt;
    if (!last_vote_) {
        if (!found_ || !was_mined_after(final, *started_)) return std::nullopt;
        last_vote_ = VoteMemory{final.height(), final.height()};
        continue_after(*found_);
    }
    if (target.height() <= last_vote_->target) return std::nullopt;
    const auto source = chain::source_of(target);
    if (source.height < last_vote_->source) return std::nullopt;
    const auto own = ledger::find_voting_key(target.state, key_, cache);
    if (!own) return std::nullopt;
    // A key whose wallet has just got the role becomes a witness with its first vote.
    const auto& known = chain.tip()->finality;
    const bool applies =
        own->has_role && !contains(known.witnesses, key_) && !contains(known.candidates, key_);
    if (!contains(chain::voters_of(target), key_) && !applies) return std::nullopt;
    last_vote_ = VoteMemory{source.height, target.height()};
    return SignVote{key_, chain::vote_payload(target), source.height, target.height()};
}

bool Voter::needs_new_block(const chain::Chain& chain) const {
    return !last_vote_ && started_ && !was_mined_after(*chain.final(), *started_) &&
           now_.seconds > started_->seconds + chain.tip()->params().future_seconds_max;
}

WitnessStatus Voter::status(const chain::Chain& chain) const {
    if (!contains(chain.tip()->finality.witnesses, key_)) return WitnessStatus::not_active;
    if (!last_vote_) return WitnessStatus::no_vote_history;
    return newest_checkpoint(chain).height() < last_vote_->target ? WitnessStatus::waits_for_height
                                                                  : WitnessStatus::votes;
}

}  // namespace engine
