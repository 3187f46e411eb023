// SPDX-License-Identifier: Apache-2.0
#include "statements/trail_fates.hpp"

#include <algorithm>
#include <set>

namespace statements {

namespace {

/// Returns the keys of the records in which a value can have been erased or have expired.
std::set<std::string> find_ending_keys(const Trail& trail, const Fates& fates, base::Time now) {
    std::set<std::string> with_values;
    std::set<std::string> ending;
    trail.read_entries([&](const Entry& entry) {
        if (entry.is_withheld()) return;
        const bool may_keep = with_values.contains(entry.key) ||
                              std::ranges::any_of(entry.digests, &DigestPlace::is_reason);
        if (may_keep && (entry.label.is_erasure || fates.find_earliest_expiry(entry) <= now))
            ending.insert(entry.key);
        if (!entry.digests.empty()) with_values.insert(entry.key);
    });
    return ending;
}

}  // namespace

Fates read_fates(const Trail& trail, const Scope& scope, base::Time now, bool has_gaps) {
    Fates fates{scope.retentions};
    auto keys = find_ending_keys(trail, fates, now);
    if (keys.empty()) return fates;
    // Other records can have had these values too, or share a reason.
    std::set<std::string> digests;
    trail.read_entries([&](const Entry& entry) {
        if (keys.contains(entry.key))
            for (const auto& place : entry.digests) digests.insert(place.digest);
    });
    trail.read_entries([&](const Entry& entry) {
        for (const auto& place : entry.digests)
            if (digests.contains(place.digest)) keys.insert(entry.key);
        if (!entry.is_withheld() && keys.contains(entry.key))
            fates.add(entry, has_gaps && scope.follows_gap(entry.label));
    });
    return fates;
}

}  // namespace statements
