// SPDX-License-Identifier: Apache-2.0
#include "statements/clearings.hpp"

#include <vector>

#include "registers/cell_history.hpp"

namespace statements {

bool Clearings::may_clear(const Entry& entry) const {
    if (entry.label.is_erasure || entry.body.find("value") == nullptr) return false;
    const auto actions = entry.list_action_names();
    return !actions.empty() && actions != std::vector{"create_" + table_.singular} &&
           !registers::is_correction(table_, actions);
}

void Clearings::add(const Entry& entry) {
    if (entry.label.is_erasure) return;
    std::map<std::string, int> after;
    for (const auto& place : entry.digests)
        if (!place.is_reason) ++after[table_.lineage.current_name(place.member)];
    auto& before = counts_[entry.key];
    if (may_clear(entry))
        for (const auto& [member, count] : before)
            if (after[member] < count) last_[{entry.key, member}] = entry.number;
    before = std::move(after);
}

bool Clearings::follows(const Entry& entry, const DigestPlace& place) const {
    if (place.is_reason) return false;
    const auto last = last_.find({entry.key, table_.lineage.current_name(place.member)});
    return last != last_.end() && last->second > entry.number;
}

}  // namespace statements
