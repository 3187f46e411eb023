// SPDX-License-Identifier: Apache-2.0
#include "api/records/refusal_search.hpp"

#include <algorithm>

namespace api {

bool RefusalSearch::run(const chain::ValidBlock& tip, base::Time oldest,
                        const std::optional<base::WalletId>& wallet, const Visitor& visit) {
    constexpr std::size_t kReceiptsMax = 100'000;
    constexpr std::size_t kArchiveBytesMax = 32 << 20;
    // Each note covers at least one receipt, so no search reaches the lower ones.
    while (notes_.size() > kReceiptsMax) notes_.erase(notes_.begin());
    LimitedBlocks blocks{tip, kArchiveBytesMax};
    auto height = tip.last_transaction;
    for (std::size_t searched = 0; height.value > 0 && searched < kReceiptsMax;) {
        const auto note = find_note(tip, height, blocks);
        if (!note) return false;
        if (note->time < oldest) break;
        if (wallet ? note->refused.contains(*wallet) : !note->refused.empty()) {
            const auto* block = blocks.read(height);
            if (block == nullptr) return false;
            visit(*block);
        }
        searched += note->receipts;
        height = note->previous;
    }
    notes_.erase(notes_.begin(), notes_.lower_bound(height));
    return true;
}

std::optional<RefusalSearch::Note> RefusalSearch::find_note(const chain::ValidBlock& tip,
                                                            base::Height height,
                                                            LimitedBlocks& blocks) {
    if (const auto known = notes_.find(height); known != notes_.end()) return known->second;
    const auto* block = height < first_with_receipts(tip) ? nullptr : blocks.read(height);
    if (block == nullptr) return std::nullopt;
    Note note{
        block->header().iat,
        static_cast<std::size_t>(std::ranges::count_if(block->receipts, ledger::is_transaction)),
        tip.summary_at({height.value - 1}).last_transaction};
    for (const auto& receipt : block->receipts)
        if (receipt.status != contract::Status::applied) note.refused.insert(receipt.sender);
    if (height <= tip.finality.final) notes_.emplace(height, note);
    return note;
}

}  // namespace api
