// SPDX-License-Identifier: Apache-2.0
#include "chain/recent_entries.hpp"

#include <utility>

namespace chain {

namespace {

constexpr std::size_t kRecentEntriesMin = 16'384;

}  // namespace

void RecentEntries::add(const ExecutedBlock& block) {
    if (newer_count_ >= kRecentEntriesMin && newer_first_ <= block.finality.final) {
        older_ = std::exchange(newer_, {});
        older_first_ = std::exchange(newer_first_, block.height());
        newer_count_ = 0;
    }
    std::vector<std::pair<base::Hash, RecentEntry>> positions;
    positions.reserve(block.receipts.size());
    for (int index = 0; const auto& receipt : block.receipts)
        positions.emplace_back(
            receipt.id.hash,
            RecentEntry{{block.height(), index++},
                        is_transaction(receipt) && receipt.status == contract::Status::applied});
    newer_ = newer_.put_all(std::move(positions));
    newer_count_ += block.receipts.size();
}

const RecentEntry* RecentEntries::find(const base::EntryId& entry) const {
    const auto* position = newer_.find(entry.hash);
    return position != nullptr ? position : older_.find(entry.hash);
}

}  // namespace chain
