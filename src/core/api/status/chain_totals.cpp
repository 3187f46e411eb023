// SPDX-License-Identifier: Apache-2.0
#include "api/status/chain_totals.hpp"

#include "ledger/apply.hpp"

namespace api {

void ChainTotals::add(const chain::ValidBlock& old_tip, const chain::ValidBlock& new_tip) {
    for (const auto* block = &new_tip; block != nullptr; block = block->parent.get()) {
        if (block->height() <= old_tip.height()) {
            // A block that is no longer in memory is final, so both chains contain it.
            const auto* old = old_tip.ancestor(block->height());
            if (old == nullptr || old->id() == block->id()) {
                const auto reverted = old_tip.height().value - block->height().value;
                reverted_blocks += reverted;
                if (reverted > 0) ++reorganisations;
                return;
            }
        }
        ++blocks;
        for (const auto& receipt : block->receipts) {
            if (!ledger::is_transaction(receipt)) continue;
            const bool is_applied = receipt.status == contract::Status::applied;
            ++(is_applied ? applied_transactions : failed_transactions);
            gas += receipt.gas;
        }
    }
}

}  // namespace api
