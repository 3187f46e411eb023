// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/miner_policy.hpp"

#include <algorithm>

#include "base/waits.hpp"
#include "ledger/limits.hpp"
#include "ledger/members.hpp"
#include "ledger/protocol_version.hpp"
#include "ledger/usage.hpp"

namespace engine {

namespace {

/// The time of a block that is mined now.
base::Time next_block_time(const chain::ValidBlock& tip, base::Time now) {
    return {std::max(now.seconds, tip.header().iat.seconds + 1)};
}

}  // namespace

const MinerPolicy::Permission& MinerPolicy::permission(const chain::ValidBlock& tip, base::Time now,
                                                       ledger::ValidationCache& cache) {
    // A wallet that may not mine now may get permission with time.
    const bool is_current =
        permission_.tip == tip.id() && (permission_.may_sign || permission_at_ == now);
    if (!key_ || is_current) return permission_;
    permission_at_ = now;
    const auto allowed = chain::may_mine_next(tip, *key_, next_block_time(tip, now), cache);
    permission_ = {tip.id(), allowed.has_value(),
                   allowed && ledger::wallets_with_role(tip.state, "miner").size() == 1};
    return permission_;
}

void MinerPolicy::tip_changed(const chain::ValidBlock& common, const chain::ValidBlock& tip,
                              base::Time now) {
    tip_changed_at_ = now;
    if (key_) turns_.tip_changed(common, tip, *key_, now);
}

std::optional<base::Time> MinerPolicy::block_time(const chain::ValidBlock& tip,
                                                  const Situation& situation,
                                                  base::Time now) const {
    if (situation.role == Role::leads) return follow_up_time(tip, situation, now);
    // With a low difficulty, one miner finds more than one block per second.  It waits for its
    // clock, otherwise the time of its chain would run ahead.  After a block of another miner it
    // continues at once, because that miner's clock may be right and ours slow.
    const base::Time latest{now.seconds + tip.params().future_seconds_max};
    if (tip.miner() == *key_ && !chain::is_follow_up(tip) && tip.header().iat >= now)
        return std::nullopt;
    if (chain::earliest_time(tip) > latest) return std::nullopt;
    return std::min(std::max(next_block_time(tip, now), situation.time_needed), latest);
}

std::optional<base::Time> MinerPolicy::follow_up_time(const chain::ValidBlock& tip,
                                                      const Situation& situation,
                                                      base::Time now) const {
    const auto& params = tip.params();
    const auto time = std::max({now, situation.time_needed, tip.header().iat});
    const auto ahead = time.seconds - now.seconds;
    if (ahead > params.future_seconds_max) return std::nullopt;
    const bool is_allowed = time >= chain::earliest_time(tip);
    if (is_allowed &&
        (situation.pending_gas == 0 || ledger::read_usage(tip.state, time).has_room(params)))
        return time;
    if (ahead < params.future_seconds_max &&
        (ahead < kLeaderAheadSeconds || time_raised_at_ != now))
        return base::Time{time.seconds + 1};
    // The transactions must wait for the next second, but the votes need not.
    return is_allowed && situation.finality_pending ? std::optional{time} : std::nullopt;
}

bool is_empty_block_due(const chain::ValidBlock& tip, base::Time now) {
    if (now.seconds >= tip.header().iat.seconds + kIdleSeconds) return true;
    // Otherwise, new parameters would take hours to apply in a network without transactions.
    const auto plan = ledger::read_plan(tip.state);
    if (!plan || plan->from.value > tip.height().value + ledger::kNoticeBlocks) return false;
    return plan->from > tip.height().next() || !plan->not_before || *plan->not_before <= now;
}

/// A checkpoint becomes final only if its votes are in the chain before the next checkpoint.
bool MinerPolicy::waits_for_votes(const Situation& situation, base::Time now) const {
    const auto seconds = now.seconds - tip_changed_at_.seconds;
    return seconds >= 0 && seconds < situation.vote_seconds;
}

bool MinerPolicy::is_full_block_due(const chain::ValidBlock& tip, const Situation& situation,
                                    base::Time now) const {
    // A leader must not be able to delay its competitors with further blocks.
    if (situation.role == Role::competes && chain::is_follow_up(tip)) return true;
    if (waits_for_votes(situation, now)) return false;
    if (chain::is_follow_up(tip)) return true;
    if (situation.has_peers && turns_.must_wait(now)) return false;
    // Nobody waits for empty blocks.  Without the pause, all miners of a network with a low
    // difficulty would find one at the same moment, each its own.
    return situation.pending_gas > 0 || base::seconds_since(tip_changed_at_, now) >= kEmptySeconds;
}

bool MinerPolicy::wants_block(const chain::ValidBlock& tip, const Situation& situation,
                              base::Time now, ledger::ValidationCache& cache) {
    if (!key_ || situation.is_paused || situation.is_catching_up || situation.clock_is_wrong ||
        situation.role == Role::follows || !ledger::supports_protocol(tip.rules.version))
        return false;
    if (situation.pending_gas == 0 && !situation.finality_pending && !is_empty_block_due(tip, now))
        return false;
    if (situation.role == Role::leads ? waits_for_votes(situation, now)
                                      : !is_full_block_due(tip, situation, now))
        return false;
    const auto& allowed = permission(tip, now, cache);
    return allowed.may_sign && (situation.has_peers || alone_ || allowed.is_only_miner);
}

bool MinerPolicy::may_draft(const chain::ValidBlock& tip, const Situation& situation,
                            base::Time now, ledger::ValidationCache& cache) {
    return wants_block(tip, situation, now, cache) && block_time(tip, situation, now).has_value();
}

MinerPolicy::Decision MinerPolicy::decide(const chain::ValidBlock& tip, const Situation& situation,
                                          base::Time now, ledger::ValidationCache& cache) {
    if (!wants_block(tip, situation, now, cache)) {
        const bool was_mining = is_mining();
        searching_on_.reset();
        return was_mining ? Decision{StopMining{}} : Decision{};
    }
    if (!block_time(tip, situation, now)) return {};
    const auto& params = tip.params();
    const bool leads = situation.role == Role::leads;
    const bool new_tip = searching_on_ != tip.id() || leads != drafted_follow_up_;
    const bool is_old = base::seconds_since(drafted_at_, now) >= params.interval_seconds;
    // A second draft of a follow-up block could become a second block with the same parent.
    if (!new_tip && !is_old && (leads || drafted_ == situation.revision)) return {};
    return RequestDraft{new_tip, std::min(situation.pending_gas, params.block_gas_max),
                        params.interval_seconds, leads};
}

chain::Draft MinerPolicy::draft(const chain::ValidBlockPtr& tip,
                                const std::vector<std::string>& entries, const Situation& situation,
                                std::int64_t gas_max, base::Time now,
                                ledger::ValidationCache& cache) {
    const bool is_complete =
        gas_max >= std::min(situation.pending_gas, tip->params().block_gas_max);
    searching_on_ = tip->id();
    drafted_ = is_complete ? std::optional{situation.revision} : std::nullopt;
    drafted_at_ = now;
    drafted_follow_up_ = situation.role == Role::leads;
    const auto time = block_time(*tip, situation, now).value_or(next_block_time(*tip, now));
    auto draft = chain::draft_block(tip, entries, time, *key_, cache);
    if (!drafted_follow_up_) return draft;
    if (time > std::max({now, situation.time_needed, tip->header().iat})) time_raised_at_ = now;
    chain::make_follow_up(draft);
    return draft;
}

namespace {

/// Returns true if a wallet with the role `witness` is online, but its key is not a witness yet:
/// our own, or one that has voted.  The next blocks add it.
bool is_witness_joining(const chain::Chain& chain, const std::vector<base::KeyId>& own_witnesses,
                        ledger::ValidationCache& cache) {
    const auto& tip = *chain.tip();
    const auto& now = tip.finality;
    const auto is_joining = [&](const base::KeyId& key) {
        if (std::ranges::binary_search(now.candidates, key) ||
            std::ranges::binary_search(now.witnesses, key))
            return false;
        const auto owner = ledger::find_voting_key(tip.state, key, cache);
        return owner && owner->has_role;
    };
    return std::ranges::any_of(own_witnesses, is_joining) ||
           std::ranges::any_of(chain.votes(), [&](const auto& id_and_vote) {
               const auto& vote = id_and_vote.second.vote;
               return vote.target.height > now.final && is_joining(vote.jws.kid);
           });
}

}  // namespace

bool is_finality_pending(const chain::Chain& chain, const std::vector<base::KeyId>& own_witnesses,
                         ledger::ValidationCache& cache) {
    const auto& tip = *chain.tip();
    const auto& now = tip.finality;
    if (now.voters.empty()) return false;
    if (tip.last_transaction <= now.final && now.witnesses_changed <= now.final &&
        chain.final()->rules.version == tip.rules.version &&
        !is_witness_joining(chain, own_witnesses, cache))
        return false;
    const auto justified = std::max(now.justified, chain.justified()->height());
    return tip.height().value < justified.value + kStalledBlocks ||
           chain.justified()->height() > now.justified;
}

}  // namespace engine
