// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/failed_transactions.hpp"
#include "base/waits.hpp"

namespace engine {

void FailedTransactions::add(const base::EntryId& id, base::Time now) {
    if (base::seconds_since(since_, now) >= kRetrySeconds || ids_.size() >= kIdsMax) ids_.clear();
    if (ids_.empty()) since_ = now;
    ids_.insert(id);
}

bool FailedTransactions::contains(const base::EntryId& id, base::Time now) const {
    return base::seconds_since(since_, now) < kRetrySeconds && ids_.contains(id);
}

}  // namespace engine
