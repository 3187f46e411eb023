// SPDX-License-Identifier: Apache-2.0
#include "private_data/missing_values.hpp"

#include <algorithm>

#include "wire/messages.hpp"

namespace private_data {

void MissingValues::update(const chain::ValidBlockPtr& tip, const ledger::Wallet* own,
                           const Values& values) {
    const auto check = [&](const ValueId& id) {
        const auto* value = tip->digests.find(id);
        if (!own || !value || value->removed || !may_read(*own, *value) || values.find(id))
            remove(id);
        else if (missing_.emplace(id, Schedule{}).second)
            queue_.emplace(base::Time{}, id);
    };
    const auto old_tip = std::exchange(tip_, tip);
    const auto rights = ledger::reading_rights(own);
    const auto fork = old_tip ? chain::common_ancestor(*old_tip, *tip).height() : base::Height{};
    const auto is_in_memory = [&](const chain::ValidBlockPtr& end) {
        return end && (end->height() == fork || end->ancestor(fork.next()) != nullptr);
    };
    if (std::exchange(rights_, rights) != rights || !is_in_memory(old_tip) || !is_in_memory(tip)) {
        missing_.clear();
        queue_.clear();
        tip->digests.values().for_each([&](const base::Hash& id, const auto&) { check({id}); });
        return;
    }
    const auto check_record = [&](const ledger::DigestChange& change) {
        for (const auto* end : {old_tip.get(), tip.get()})
            if (const auto* id = end->digests.find_id(change.record, change.digest)) check(*id);
    };
    for (const auto* block : {old_tip.get(), tip.get()})
        for (; block != nullptr && block->height() > fork; block = block->parent.get())
            for (const auto& receipt : block->receipts)
                std::ranges::for_each(receipt.digests, check_record);
}

void MissingValues::remove(const ValueId& id) {
    if (const auto old = missing_.extract(id)) queue_.erase({old.mapped().due, id});
}

void MissingValues::ask_again() {
    queue_.clear();
    for (auto& [id, schedule] : missing_) {
        schedule = {};
        queue_.emplace(schedule.due, id);
    }
}

const ValueId* MissingValues::first_due(base::Time now) const {
    return queue_.empty() || queue_.begin()->first > now ? nullptr : &queue_.begin()->second;
}

std::vector<ValueId> MissingValues::take_due(base::Time now) {
    constexpr int kAttemptsPerDoubling = 8;
    constexpr int kDoublingsMax = 7;
    std::vector<ValueId> ids;
    while (ids.size() < wire::kPrivateItemsMax && first_due(now)) {
        const auto id = queue_.extract(queue_.begin()).value().second;
        auto& schedule = missing_.at(id);
        const auto doublings = std::min(schedule.attempts++ / kAttemptsPerDoubling, kDoublingsMax);
        schedule.due = {now.seconds + (2 << doublings)};
        queue_.emplace(schedule.due, id);
        ids.push_back(id);
    }
    return ids;
}

}  // namespace private_data
