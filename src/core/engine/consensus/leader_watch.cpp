// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/leader_watch.hpp"

#include <algorithm>

#include "ledger/usage.hpp"

namespace engine {

namespace {

bool is_large_block(const chain::ValidBlock& block) {
    std::int64_t gas = 0;
    for (const auto& receipt : block.receipts) gas += receipt.gas;
    const auto& params = block.params();
    return block.header().entries_count >= LeaderWatch::kBusyEntries ||
           4 * gas >= params.block_gas_max ||
           (gas > 0 && !ledger::read_usage(block.state, block.header().iat).has_room(params));
}

}  // namespace

void LeaderWatch::update(const chain::ValidBlock& tip, const Facts& facts, base::Time now) {
    if (now < last_update_) *this = {};  // the clock was set back
    last_update_ = now;
    if (tip.id() != tip_) {
        if (is_large_block(tip)) busy_until_ = {now.seconds + kBusySeconds};
        due_since_.reset();
    }
    tip_ = tip.id();
    update_transaction(facts.is_watching ? facts.transaction : std::nullopt, now);
    update_finality(tip, facts.is_watching && facts.finality_pending, now);
    due_since_ = facts.is_watching && facts.is_block_due ? std::optional{due_since_.value_or(now)}
                                                         : std::nullopt;
    watching_since_ =
        facts.is_watching ? std::optional{watching_since_.value_or(now)} : std::nullopt;

    const bool is_busy = now < busy_until_;
    // A round of votes takes the leader about twice as long as others, because its block must first
    // reach them.  Each wait can take three rounds, and this node has measured whole seconds.
    const auto for_rounds = facts.vote_delay == 0 ? 0 : 6 * (facts.vote_delay + 1);
    const auto wait = [&](base::Time since) {
        const auto seconds = std::max<std::int64_t>(now.seconds - since.seconds - for_rounds, 0);
        return std::optional{is_busy ? seconds / kBusyFactor : seconds};
    };
    transaction_wait_.reset();
    if (transaction_ && facts.transaction && watching_since_)
        transaction_wait_ = wait(is_busy ? transaction_->since
                                         : std::max(facts.transaction->since, *watching_since_));
    longest_wait_ = transaction_wait_;
    // Even the fastest leader needs this time for the blocks of two checkpoints.
    const auto for_blocks = 2 * tip.params().checkpoint_interval / chain::kBlocksPerSecondMax;
    if (awaited_)
        longest_wait_ = std::max(longest_wait_, wait({awaited_->since.seconds + for_blocks}));
    if (due_since_) longest_wait_ = std::max(longest_wait_, wait(*due_since_));
}

void LeaderWatch::update_transaction(const std::optional<Pool::Oldest>& oldest, base::Time now) {
    if (!oldest)
        transaction_.reset();
    else if (!transaction_ || transaction_->id != oldest->id)
        transaction_ = {oldest->id, now};
}

void LeaderWatch::update_finality(const chain::ValidBlock& tip, bool is_pending, base::Time now) {
    if (!is_pending || (awaited_ && tip.finality.final >= awaited_->height)) awaited_.reset();
    if (is_pending && !awaited_) {
        awaited_ = {tip.height(), now};
    } else if (awaited_ && !awaited_->was_restarted && tip.miner_wallet != leader_) {
        // A new leader gets the whole time only once.  Otherwise two miners could take turns.
        awaited_ = {awaited_->height, now, true};
    }
    leader_ = tip.miner_wallet;
}

}  // namespace engine
