// SPDX-License-Identifier: Apache-2.0
#include "node/auth/wallet_changes.hpp"

#include <algorithm>
#include <iterator>

namespace node {

std::deque<WalletChanges::Change> WalletChanges::read_changes(const chain::ValidBlock& tip,
                                                              base::Height after,
                                                              base::Height last) {
    std::deque<Change> changes;
    for (auto height = after.next(); height <= last; height = height.next()) {
        const auto block = tip.block_at(height);
        for (const auto& [key, value] : block.body->protocol_changes) {
            if (key.collection == "wallets") changes.push_back({height, key.key});
            if (key.collection == "roles") changes.push_back({height, {}});
        }
    }
    return changes;
}

void WalletChanges::extend(const chain::ValidBlock& tip, base::Height checked) {
    if (!last_ || last_->height < tip.first_height() || tip.id_at(last_->height) != last_->id) {
        changes_.clear();
        first_ = tip.height();
    } else {
        std::ranges::move(read_changes(tip, last_->height, tip.height()),
                          std::back_inserter(changes_));
    }
    last_ = ledger::Checkpoint{tip.height(), tip.id()};
    const auto older = read_changes(tip, checked, first_);
    changes_.insert(changes_.begin(), older.begin(), older.end());
    first_ = std::min(first_, checked);
}

std::vector<base::Height> WalletChanges::list_heights(const base::WalletId& wallet,
                                                      base::Height checked,
                                                      const chain::ValidBlock& tip) {
    // Another thread can have come with a newer tip.
    const bool is_behind = last_ && last_->height > tip.height();
    if (!is_behind) extend(tip, checked);
    const auto own = is_behind ? read_changes(tip, checked, tip.height()) : std::deque<Change>{};
    const auto& changes = is_behind ? own : changes_;
    std::vector<base::Height> heights;
    const auto name = base::text(wallet);
    for (auto at = std::ranges::upper_bound(changes, checked, {}, &Change::height);
         at != changes.end(); ++at)
        if (at->wallet.empty() || at->wallet == name) heights.push_back(at->height);
    return heights;
}

void WalletChanges::forget_up_to(base::Height height) {
    first_ = std::max(first_, height);
    while (!changes_.empty() && changes_.front().height <= height) changes_.pop_front();
}

}  // namespace node
