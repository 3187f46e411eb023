// SPDX-License-Identifier: Apache-2.0
#include "ledger/private_values/record_periods.hpp"

#include <cstdint>
#include <utility>

namespace ledger {

RecordPeriods::RecordPeriods(const DigestIndex& index, const RecordKey& record)
    : index_{&index},
      keys_{key_hash(record)},
      first_{digest_entries::decode_first_values(index.find_entry(keys_.first_values))} {}

std::optional<RecordPeriods::Period> RecordPeriods::find_last(std::string_view digest) const {
    return digest_entries::find_last_period(
        keys_, first_, digest, [this](const base::Hash& key) { return index_->find_entry(key); });
}

std::optional<RecordPeriods::Period> RecordPeriods::find(std::string_view digest,
                                                         base::Height height) const {
    auto period = find_last(digest);
    if (period && period->first > height) {
        const auto position = keys_.position_of(digest);
        // A writer can add a period with each block, so the search is binary.
        for (std::int64_t low = 0, high = std::exchange(period, {})->number; low < high;) {
            const auto middle =
                digest_entries::decode_period(
                    index_->find_entry(digest_entries::numbered_key(position, (low + high) / 2)))
                    .value();
            if (middle.first > height) {
                high = middle.number;
            } else {
                period = middle;
                low = middle.number + 1;
            }
        }
    }
    if (!period || (period->end && *period->end <= height)) return std::nullopt;
    return period;
}

std::optional<ValueId> RecordPeriods::find_id(std::string_view digest, base::Height height) const {
    const auto period = find(digest, height);
    return period ? std::optional{period->id} : std::nullopt;
}

}  // namespace ledger
