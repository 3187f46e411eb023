// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/leadership.hpp"

#include <algorithm>
#include <utility>

#include "ledger/members.hpp"

namespace engine {

void Leadership::read_tip() {
    const auto& tip = *chain_.tip();
    if (std::exchange(tip_, tip.id()) == tip.id()) return;
    leader_.reset();
    if (!chain::allows_follow_up(tip) ||
        !chain::may_mine_next(tip, tip.miner(), chain::earliest_time(tip), cache_))
        return;
    leader_ = tip.miner_wallet;
    if (last_leader_ && last_leader_ != leader_) replaced_at_ = now_;
    last_leader_ = leader_;
    has_competitors_ = ledger::wallets_with_role(tip.state, "miner").size() > 1;
    if (tip.miner() == miner_) failures_.set_own_wallet(tip.miner_wallet);
}

void Leadership::update(bool can_judge, bool finality_pending, bool is_block_due) {
    read_tip();
    failures_.expire(now_);
    delays_.update(chain_, now_);
    watch_.update(*chain_.tip(),
                  {can_judge && leader_.has_value(), pool_.oldest(), finality_pending, is_block_due,
                   delays_.shortest()},
                  now_);
    relies_on_leader_ = can_judge && leader_ && chain_.tip()->miner() != miner_ &&
                        !failures_.is_distrusted(*leader_) &&
                        watch_.longest_wait() < kPatienceSeconds - 1;
    if (!relies_on_leader_ && pool_.has_deferred()) return;
    const bool was_late = std::exchange(is_late_, watch_.longest_wait() >= kPatienceSeconds);
    if (is_late_ && !was_late && leader_ && has_competitors_) add_failure(*leader_, false);
}

void Leadership::block_added(const chain::ValidBlock& block) {
    const auto has_sibling = [&](const auto& id_and_leaf) {
        const auto* other = id_and_leaf.second->ancestor(block.height());
        return other != nullptr && other->id() != block.id() && chain::is_follow_up(*other) &&
               other->header().prev == block.header().prev;
    };
    if (chain::is_follow_up(block) && std::ranges::any_of(chain_.leaves(), has_sibling))
        add_failure(block.miner_wallet, true);
}

void Leadership::add_failure(const base::WalletId& leader, bool is_equivocation) {
    if (failures_.is_distrusted(leader)) return;
    const auto name = "The leader " + base::text(leader);
    outbox_.log(name + (is_equivocation ? " has signed two blocks with the same parent."
                                        : " is late with a block, a transaction or finality."));
    if (failures_.add(leader, is_equivocation, now_))
        outbox_.log(name +
                    " has failed repeatedly. This node prefers other miners for up to an hour.");
}

Role Leadership::role() const {
    if (!leader_) return Role::no_leader;
    const auto wait = watch_.longest_wait();
    if (chain_.tip()->miner() == miner_)
        // The witnesses may have a transaction that this node lacks, and no other miner may run.
        return has_competitors_ && wait >= 2 * kPatienceSeconds ? Role::competes : Role::leads;
    return is_late_ || (wait && failures_.is_distrusted(*leader_)) ? Role::competes : Role::follows;
}

bool Leadership::vetoes_follow_ups() const {
    if (!leader_ || !has_competitors_) return false;
    if (watch_.transaction_wait() >= kPatienceSeconds) return true;
    // A distrusted leader is better than none, if no other miner runs or has taken over in time.
    const bool has_rivals =
        replaced_at_ && now_.seconds - replaced_at_->seconds < LeaderFailures::kMemorySeconds;
    return has_rivals && failures_.is_distrusted(*leader_) && watch_.longest_wait() && !is_late_;
}

std::int64_t Leadership::vote_seconds() const {
    const auto& tip = *chain_.tip();
    // While witnesses are missing, transactions should still enter blocks soon.
    const bool is_stalled = tip.height().value - chain_.justified()->height().value >
                            chain::follow_up_window(tip.params());
    return std::max<std::int64_t>(2 * delays_.longest(), is_stalled ? 1 : 2);
}

void Leadership::describe(View& view) const {
    view.leader = leader_;
    view.is_leader_late = is_late_;
    view.failed_leaders = failures_.list();
}

}  // namespace engine
