// SPDX-License-Identifier: Apache-2.0
#include "chain_store/history_store.hpp"

#include "base/assert.hpp"

namespace chain_store {

namespace {

constexpr std::size_t kUnsavedHistoryBytesMax = 32 << 20;

std::size_t estimate_block_memory(const chain::ExecutedBlock& block) {
    constexpr std::size_t kPerBlock = 16 * 1024;
    constexpr std::size_t kPerChange = 2 * 1024;
    std::size_t bytes = kPerBlock;
    for (const auto& entry : block.content.entries) bytes += 2 * entry.size();
    for (const auto& receipt : block.receipts)
        for (const auto& [key, text] : receipt.changes)
            bytes += kPerChange + (text ? 2 * text->size() : 0);
    return bytes;
}

}  // namespace

HistoryStore::HistoryStore(disk::Disk& disk, const chain::ValidBlockPtr& genesis,
                           const StoreOptions& options, ledger::TxVerifiers* verifiers)
    : store_{disk, "", genesis, options}, last_{store_.take_saved()} {
    cache_.verifiers = verifiers;
    if (last_ == nullptr) last_ = genesis;
    while (store_.next_to_replay()) continue;
}

base::RuleResult<void> HistoryStore::add(chain::Block block, base::Time now) {
    auto valid = chain::validate_block(last_, std::move(block), now, cache_);
    if (!valid) return valid.error();
    last_ = std::move(*valid);
    store_.append_unsynced(last_->content);
    unsaved_bytes_ += estimate_block_memory(*last_);
    if (unsaved_bytes_ >= kUnsavedHistoryBytesMax) save();
    return {};
}

void HistoryStore::save() {
    if (unsaved_bytes_ == 0) return;
    use(store_.save(last_));
    unsaved_bytes_ = 0;
    store_.drop_old_blocks();
    cache_.transactions.clear();  // each transaction comes only once
}

bool HistoryStore::write_base_step(std::int64_t free_bytes) {
    const auto needed = store_.due_base_bytes();
    if (!needed) return false;
    if (*needed > free_bytes) {
        store_.cancel_base();
        return false;
    }
    save();
    if (const auto saved = store_.write_base_step()) {
        use(*saved);
        store_.delete_previous_base();  // no peer downloads it
        store_.check_next_part();       // it also closes the deleted files
    }
    return true;
}

void HistoryStore::use(const chain::SavedBlock& saved) {
    JOT_ASSERT(saved.id == last_->id());
    last_ = chain::copy_block(*last_, saved);
}

}  // namespace chain_store
