// SPDX-License-Identifier: Apache-2.0
#include "statements/fates.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>

#include "base/loose_json.hpp"
#include "contract/contract.hpp"

namespace statements {

namespace loose = base::loose;

const char* name_fate(Fate::Kind kind) {
    switch (kind) {
        case Fate::Kind::erased: return "erased";
        case Fate::Kind::expired: return "expired";
        case Fate::Kind::withheld: break;
    }
    return "withheld";
}

Retention Retention::read(std::int64_t height, const registers::Table& table) {
    constexpr std::int64_t kYearSeconds = 31'557'600;
    if (!table.history) return {height, 0};
    const auto years = table.history->years;
    return {height, years ? *years * kYearSeconds : base::kJsonIntegerMax};
}

void Fates::add(const Entry& entry, bool follows_gap) {
    constexpr std::int64_t kWeekSeconds = 604'800;
    if (entry.digests.empty() && !histories_.contains(entry.key)) return;
    auto& history = histories_[entry.key];
    const auto transaction = loose::text_or_empty(entry.body, "transaction");
    const auto height = loose::number_or(entry.body, "height", 0);
    for (const auto& place : entry.digests) {
        if (!place.is_reason) continue;
        auto& reason = reasons_[transaction + place.digest];
        reason.expiry = base::Time{entry.label.time.seconds +
                                   std::max(find_period(height, height), kWeekSeconds)};
        history.reasons.push_back(&reason);
        transactions_[entry.number] = transaction;
    }
    if (entry.label.is_erasure)
        return add_erasure(entry, follows_gap && transaction != history.last_transaction, history);
    history.last_transaction = transaction;
    add_write(entry, follows_gap, history);
}

void Fates::add_write(const Entry& entry, bool follows_gap, History& history) {
    const auto height = loose::number_or(entry.body, "height", 0);
    auto lost = std::exchange(history.held, {});
    for (const auto& [digest, member, is_reason] : entry.digests) {
        if (is_reason || history.held.contains(digest)) continue;
        const auto old = lost.extract(digest);
        Value* value = old ? old.mapped() : &history.values[{digest, entry.number}];
        if (!old) {
            value->since = follows_gap ? 0 : height;
            value->gained_in = history.last_transaction;
            gained_.emplace(history.last_transaction + digest, value);
        }
        value->member = member.substr(0, contract::kErasedMemberBytesMax);
        history.held[digest] = value;
    }
    for (const auto& [digest, value] : lost) {
        value->lost_in = history.last_transaction;
        const auto period = find_period(value->since, height);
        value->expiry = base::Time{entry.label.time.seconds + period};
        value->outlasts_move = period > find_period(height, height);
        lost_.emplace(history.last_transaction + digest, value);
        history.kept.emplace(value->member, value);
    }
}

void Fates::add_erasure(const Entry& entry, bool follows_gap, History& history) {
    for (const auto& member : loose::list_texts(entry.body, "erased")) {
        // The entry that has cleared the member is among those that are left out.
        if (follows_gap)
            std::erase_if(history.held, [&](const auto& one) {
                if (one.second->member == member) one.second->erasure = entry.number;
                return one.second->erasure != 0;
            });
        while (const auto kept = history.kept.extract(member))
            kept.mapped()->erasure = entry.number;
        for (Value* reason : std::exchange(history.reasons, {}))
            if (reason->erasure == 0) reason->erasure = entry.number;
    }
}

std::int64_t Fates::find_period(std::int64_t first, std::int64_t last) const {
    std::int64_t longest = 0;
    for (std::size_t i = 0; i < retentions_.size() && retentions_[i].height <= last; ++i)
        if (i + 1 == retentions_.size() || retentions_[i + 1].height >= first)
            longest = std::max(longest, retentions_[i].seconds);
    return longest;
}

base::Time Fates::find_earliest_expiry(const Entry& entry) const {
    const auto height = loose::number_or(entry.body, "height", 0);
    return {entry.label.time.seconds + find_period(height, height)};
}

const Fates::Value* Fates::find_value(const std::string& key, std::int64_t number,
                                      const std::string& digest) const {
    const auto history = histories_.find(key);
    if (history == histories_.end()) return nullptr;
    const auto& values = history->second.values;
    const auto next = values.upper_bound({digest, number});
    if (next == values.begin() || std::prev(next)->first.first != digest) return nullptr;
    return &std::prev(next)->second;
}

Fate Fates::explain_one(const Value& value, base::Time now) {
    if (value.erasure != 0) return {Fate::Kind::erased, value.erasure};
    return {value.expiry && *value.expiry <= now ? Fate::Kind::expired : Fate::Kind::withheld};
}

Fate Fates::explain(const std::string& key, std::int64_t number, const DigestPlace& place,
                    base::Time now) const {
    const Value* value = nullptr;
    if (!place.is_reason) {
        value = find_value(key, number, place.digest);
    } else if (const auto id = transactions_.find(number); id != transactions_.end()) {
        if (const auto found = reasons_.find(id->second + place.digest); found != reasons_.end())
            value = &found->second;
    }
    if (value == nullptr) return {};
    constexpr int kMovesMax = 1'000;
    const auto follow = [&](const auto& values, const std::string& transaction) -> const Value* {
        const auto found =
            transaction.empty() ? values.end() : values.find(transaction + place.digest);
        return found != values.end() ? found->second : nullptr;
    };
    const auto still_keeps = [&](const Value& one) {
        return one.outlasts_move && explain_one(one, now).kind == Fate::Kind::withheld;
    };
    const Value* source = value;
    for (int step = 0; step < kMovesMax && (source = follow(lost_, source->gained_in)) != nullptr;
         ++step)
        if (still_keeps(*source)) return {};
    for (int step = 0; step < kMovesMax; ++step) {
        const Value* target = follow(gained_, value->lost_in);
        if (target == nullptr) return explain_one(*value, now);
        if (still_keeps(*value)) break;
        value = target;
    }
    return {};
}

}  // namespace statements
