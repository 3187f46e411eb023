// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/unfinal_memory.hpp"

#include <algorithm>
#include <iterator>

namespace engine {

namespace {

constexpr std::int64_t kLateCheckpoints = 3;
/// The nodes of the tries that a block, an entry or a changed record copies, and its receipt.
constexpr std::int64_t kItemBytes = 3'000;
/// A text is in the block or the receipt, and in a cache or the state.
constexpr std::int64_t kCopiesOfText = 2;

std::int64_t estimate_bytes(const chain::ValidBlock& block) {
    std::int64_t items = 1 + std::ssize(block.content.entries);
    std::int64_t text = std::ssize(block.content.token.jws.token);
    for (const auto& entry : block.content.entries) text += std::ssize(entry);
    for (const auto& receipt : block.receipts) {
        items += std::ssize(receipt.changes);
        for (const auto& [key, record] : receipt.changes) text += record ? std::ssize(*record) : 0;
    }
    return items * kItemBytes + text * kCopiesOfText;
}

}  // namespace

bool is_finality_late(const chain::ValidBlock& tip, const chain::ValidBlock& final) {
    return tip.height().value - final.height().value >
           (chain::has_follow_ups(tip.rules) ? chain::follow_up_window(tip.params())
                                             : kLateCheckpoints * tip.params().checkpoint_interval);
}

void UnfinalMemory::tip_changed(const chain::ValidBlock& common, const chain::Chain& chain) {
    const auto final = chain.final()->height();
    const auto remove = [this](auto first, auto end) {
        std::for_each(first, end, [this](const auto& block) { bytes_ -= block.second; });
        blocks_.erase(first, end);
    };
    remove(blocks_.upper_bound(common.height()), blocks_.end());
    remove(blocks_.begin(), blocks_.upper_bound(final));
    for (const auto* block = chain.tip().get(); block->height() > std::max(final, common.height());
         block = block->parent.get())
        bytes_ += blocks_[block->height()] = estimate_bytes(*block);
    is_stalled_ = is_finality_late(*chain.tip(), *chain.final());
}

}  // namespace engine
