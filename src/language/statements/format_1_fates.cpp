// SPDX-License-Identifier: Apache-2.0
#include "statements/format_1_fates.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"

namespace statements {

namespace {

constexpr std::int64_t kReasonSecondsMin = std::int64_t{7} * 86'400;
constexpr std::size_t kErasedNameBytesMax = 64;

}  // namespace

Fate Format1Fates::explain(const std::string& key, const Secret& secret) {
    if (!std::exchange(has_read_, true)) read_trail();
    const auto& [digest, member, is_reason] = secret.place;
    if (const auto found = erasures_.find(key); found != erasures_.end()) {
        const auto& all = found->second;
        for (auto one = std::ranges::upper_bound(all, secret.number, {}, &Erasure::number);
             one != all.end(); ++one)
            if (is_reason ||
                (std::ranges::contains(one->members, member.substr(0, kErasedNameBytesMax)) &&
                 !one->spared.contains(digest)))
                return {Fate::Kind::erased, one->number};
    }
    const auto kept = unexpired_.find(key);
    const bool has_expired = is_reason
                                 ? is_older(secret.time, std::max(keep_seconds_, kReasonSecondsMin))
                                 : is_older(secret.time, keep_seconds_) &&
                                       (kept == unexpired_.end() || !kept->second.contains(digest));
    return {has_expired ? Fate::Kind::expired : Fate::Kind::withheld};
}

bool Format1Fates::is_older(base::Time time, std::int64_t seconds) const {
    return now_.seconds - time.seconds > seconds;
}

void Format1Fates::read_trail() {
    for (const auto& one : scope_.retentions) keep_seconds_ = std::max(keep_seconds_, one.seconds);
    std::map<std::string, Digests> current;  // by key
    std::map<std::string, Digests> handed_over;
    trail_.read_entries([&](const Entry& entry) {
        if (entry.is_withheld()) return;
        if (entry.label.is_erasure) {
            const auto held = current.find(entry.key);
            const bool is_known = held != current.end() && scope_.is_covered(entry.label);
            erasures_[entry.key].push_back({entry.number,
                                            base::loose::list_texts(entry.body, "erased"),
                                            is_known ? held->second : Digests{}});
            return;
        }
        Digests digests;
        for (const auto& place : entry.digests)
            if (!place.is_reason) digests.insert(place.digest);
        if (is_older(entry.label.time, keep_seconds_)) {
            unexpired_.erase(entry.key);
            if (!digests.empty()) unexpired_[entry.key] = digests;
            if (scope_.is_hand_over(entry.label))
                handed_over[entry.key].insert(digests.begin(), digests.end());
        }
        current.erase(entry.key);
        if (!digests.empty()) current[entry.key] = std::move(digests);
    });
    for (auto& [key, digests] : handed_over) unexpired_[key].merge(digests);
}

}  // namespace statements
