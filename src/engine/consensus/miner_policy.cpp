// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/miner_policy.hpp"

#include <algorithm>

#include "ledger/limits.hpp"
#include "ledger/members.hpp"
#include "ledger/protocol_version.hpp"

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

bool MinerPolicy::clock_allows_block(const chain::ValidBlock& tip, base::Time now) const {
    // With a low difficulty, one miner finds more than one block per second.  It waits for its
    // clock, otherwise the time of its chain would run ahead.  After a block of another miner it
    // continues at once, because that miner's clock may be right and ours slow.
    const auto ahead = tip.miner() == *key_ ? 0 : tip.params().future_seconds_max;
    return tip.header().iat.seconds < now.seconds + ahead;
}

bool MinerPolicy::wants_block(const chain::ValidBlock& tip, const Situation& situation,
                              base::Time now, ledger::ValidationCache& cache) {
    if (!key_ || situation.is_paused || situation.is_catching_up || situation.clock_is_wrong ||
        !ledger::supports_protocol(tip.rules.version))
        return false;
    if (situation.has_peers && turns_.must_wait(now)) return false;
    if (situation.pending_gas == 0) {
        const bool is_idle = now.seconds < tip.header().iat.seconds + kIdleSeconds;
        // Otherwise, new parameters would take hours to apply in a network without transactions.
        const bool is_change_near = ledger::rules_known_up_to(tip.state, tip.height()).value <
                                    tip.height().value + ledger::kNoticeBlocks;
        if (!situation.finality_pending && !is_change_near && is_idle) return false;
        // Nobody waits for these blocks.  Without the pause, all miners of a network with a low
        // difficulty would find one at the same moment, each its own.
        if (now.seconds < tip_changed_at_.seconds + kEmptySeconds) return false;
    }
    const auto& allowed = permission(tip, now, cache);
    return allowed.may_sign && (situation.has_peers || alone_ || allowed.is_only_miner);
}

bool MinerPolicy::may_draft(const chain::ValidBlock& tip, const Situation& situation,
                            base::Time now, ledger::ValidationCache& cache) {
    return wants_block(tip, situation, now, cache) && clock_allows_block(tip, now);
}

MinerPolicy::Decision MinerPolicy::decide(const chain::ValidBlock& tip, const Situation& situation,
                                          base::Time now, ledger::ValidationCache& cache) {
    if (!wants_block(tip, situation, now, cache)) {
        const bool was_mining = is_mining();
        searching_on_.reset();
        return was_mining ? Decision{StopMining{}} : Decision{};
    }
    if (!clock_allows_block(tip, now)) return {};
    const auto& params = tip.params();
    const bool new_tip = searching_on_ != tip.id();
    const bool is_old = now.seconds >= drafted_at_.seconds + params.interval_seconds;
    if (!new_tip && !is_old && drafted_ == situation.revision) return {};
    return RequestDraft{new_tip, std::min(situation.pending_gas, params.block_gas_max),
                        params.interval_seconds};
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
    return chain::draft_block(tip, entries, next_block_time(*tip, now), *key_, cache);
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
        !is_witness_joining(chain, own_witnesses, cache))
        return false;
    const auto justified = std::max(now.justified, chain.justified()->height());
    return tip.height().value < justified.value + kStalledBlocks ||
           chain.justified()->height() > now.justified;
}

}  // namespace engine
