// SPDX-License-Identifier: Apache-2.0
#include "private_data/compaction.hpp"

#include <cstdint>
#include <utility>

namespace private_data {

void Compaction::note_change(const base::Hash& key) {
    if (!next_ || key < *next_) changed_.insert(key);
}

void Compaction::advance(const StoredItems& items, const ReadLine& read_line,
                         std::size_t keys_max) {
    constexpr std::uint64_t kStepBytesMax = 4U << 20U;
    for (const auto& key : std::exchange(changed_, {})) {
        erase_copy(key);
        if (const auto item = items.find(key)) add_copy(*item, read_line);
    }
    if (next_ && keys_max > 0) {
        const auto end = log_.size() + kStepBytesMax;
        for (const auto& item : items.list(next_, keys_max)) {
            if (log_.size() >= end) {
                next_ = item.key;
                break;
            }
            add_copy(item, read_line);
        }
    }
    log_.write();
}

void Compaction::add_copy(Item item, const ReadLine& read_line) {
    item.line = log_.append(read_line(item));
    totals_.add(item, 1);
    index_.put(item.key, item.encode(parties_.add_use(item.party())));
}

void Compaction::erase_copy(const base::Hash& key) {
    const auto entry = index_.version().find(key);
    if (entry.empty()) return;
    const auto copy = Item::decode(key, entry, *parties_.list());
    log_.erase(copy.line);
    totals_.add(copy, -1);
    parties_.remove_use(copy.party());
    index_.erase(key);
}

}  // namespace private_data
