// SPDX-License-Identifier: Apache-2.0
#include "engine/consensus/miner_turns.hpp"

#include <algorithm>
#include <ranges>
#include <vector>

#include "chain/difficulty.hpp"
#include "ledger/members.hpp"

namespace engine {

namespace {

bool shows_busy_network(const chain::ValidBlock& tip, base::Time now) {
    const auto ahead = tip.header().iat.seconds - now.seconds;
    const auto transactions = std::ranges::count_if(tip.receipts, ledger::is_transaction);
    return transactions >= MinerTurns::kBusyTransactions ||
           ahead > tip.params().future_seconds_max * 3 / 4;
}

}  // namespace

void MinerTurns::tip_changed(const chain::ValidBlock& common, const chain::ValidBlock& tip,
                             const base::KeyId& own_key, base::Time now) {
    begins_at_ = {};
    if (tip.params().interval_seconds > 1) return miners_.clear();
    if (tip.height() > highest_) grew_at_ = now;
    highest_ = std::max(highest_, tip.height());

    miners_.erase(miners_.upper_bound(common.height()), miners_.end());
    const auto last_known = std::max(common.height(), chain::kCreationEnd);
    for (const auto* block = &tip; block && block->height() > last_known;
         block = block->parent.get())
        miners_[block->height()] = {block->miner(), block->miner_wallet};
    const auto count = ledger::wallets_with_role(tip.state, "miner").size();
    while (miners_.size() > count) miners_.erase(miners_.begin());

    const auto iat = tip.header().iat;
    if (shows_busy_network(tip, now)) busy_until_ = {iat.seconds + kBusySeconds};
    const auto turns = count_earlier(own_key);
    if (!turns || now >= busy_until_) return;
    const auto since = *turns == 0 ? std::min(grew_at_, iat) : grew_at_;
    begins_at_ = {since.seconds + 1 + std::min(*turns, kTurnsMax) * kTurnSeconds};
}

std::optional<std::int64_t> MinerTurns::count_earlier(const base::KeyId& key) const {
    std::vector<Miner> order;  // the miner that has waited longest is first
    for (const auto& miner : std::views::values(miners_)) {
        const auto turn = std::ranges::find(order, miner.wallet, &Miner::wallet);
        if (turn != order.end()) order.erase(order.begin(), turn + 1);  // the others missed theirs
        order.push_back(miner);
    }
    const auto own = std::ranges::find(order, key, &Miner::key);
    if (own == order.end()) return std::nullopt;
    return own - order.begin();
}

}  // namespace engine
