// SPDX-License-Identifier: Apache-2.0
#include "engine/transactions/changed_results.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <set>
#include <utility>

#include "base/loose_json.hpp"
#include "base/time_text.hpp"
#include "engine/transactions/lost_transactions.hpp"
#include "engine/transactions/missing_writes.hpp"
#include "ledger/limits.hpp"

namespace engine {

namespace loose = base::loose;
using base::Json;

namespace {

/// The records that a transaction has written in one block.
struct BlockResult {
    const ledger::RecordDiff& changes;
    base::Time time;

    /// Returns the keys that the other result lacks.  Running numbers keep their order.
    [[nodiscard]] std::vector<std::string> list_own_keys(const std::string& collection,
                                                         const BlockResult& other) const {
        std::vector<std::string> keys;
        for (const auto& key : std::views::keys(changes))
            if (key.collection == collection && !other.changes.contains(key))
                keys.push_back(key.key);
        std::ranges::stable_sort(keys, {}, &std::string::size);
        return keys;
    }
    [[nodiscard]] bool is_time(const Json& value) const {
        return value == Json{time.seconds} || value == Json{base::utc_text(time)};
    }
};

void add_moved_records(const std::string& collection, const BlockResult& earlier,
                       const BlockResult& now, Json::Array& differences) {
    const auto old_keys = earlier.list_own_keys(collection, now);
    const auto new_keys = now.list_own_keys(collection, earlier);
    for (std::size_t i = 0; i < std::max(old_keys.size(), new_keys.size()); ++i) {
        auto& moved = differences.emplace_back(Json::object({{"collection", collection}}));
        if (i < old_keys.size()) moved.set("earlier_key", old_keys[i]);
        if (i < new_keys.size()) moved.set("key", new_keys[i]);
    }
}

void add_changed_values(const ledger::RecordKey& key, const BlockResult& earlier,
                        const BlockResult& now, Json::Array& differences) {
    const auto read = [&key](const BlockResult& result) {
        return base::parse_json(result.changes.at(key).value_or("")).value_or(Json{});
    };
    const auto shorten = [](const Json& value) {
        return base::write_json(value).size() > kDifferenceBytesMax ? Json{"…"} : value;
    };
    const auto old_record = read(earlier);
    const auto record = read(now);
    for (const auto& [column, value] : loose::members_or_none(record))
        if (const Json* old = old_record.find(column);
            old != nullptr && *old != value && !(earlier.is_time(*old) && now.is_time(value)))
            differences.push_back(Json::object({{"collection", key.collection},
                                                {"column", column},
                                                {"earlier", shorten(*old)},
                                                {"key", key.key},
                                                {"value", shorten(value)}}));
}

Json::Array list_differences(const BlockResult& earlier, const BlockResult& now,
                             const ledger::State& state) {
    std::set<std::string> collections;
    for (const auto* result : {&earlier, &now})
        for (const auto& key : std::views::keys(result->changes))
            collections.insert(key.collection);
    std::erase_if(collections, [&](const auto& one) { return !has_records_of_users(state, one); });
    Json::Array differences;
    for (const auto& collection : collections)
        add_moved_records(collection, earlier, now, differences);
    for (const auto& key : std::views::keys(now.changes))
        if (collections.contains(key.collection) && earlier.changes.contains(key))
            add_changed_values(key, earlier, now, differences);
    differences.resize(std::min(differences.size(), kDifferencesMax));
    return differences;
}

bool has_applied(const ledger::Receipt& receipt) {
    return ledger::is_transaction(receipt) && receipt.status == contract::Status::applied;
}

}  // namespace

Json ChangedResult::to_json() const {
    return Json::object({{"action", action},
                         {"differences", differences},
                         {"id", id.hex()},
                         {"since", since.seconds},
                         {"wallet", base::text(wallet)}});
}

std::optional<ChangedResult> ChangedResult::from_json(const Json& json) {
    const auto id = base::id_from_hex<base::EntryId>(loose::text_or_empty(json, "id"));
    const auto wallet = base::id_from_text<base::WalletId>(loose::text_or_empty(json, "wallet"));
    if (!id || !wallet) return std::nullopt;
    return ChangedResult{*id, *wallet, base::Time{loose::number_or(json, "since", 0)},
                         loose::text_or_empty(json, "action"),
                         loose::items_or_none(loose::member_or_null(json, "differences"))};
}

void ChangedResults::chain_changed(const chain::ValidBlock& old_tip,
                                   const chain::ValidBlock& common, const chain::ValidBlock& tip) {
    std::set<base::EntryId> outdated;
    for (const auto* block = &old_tip; block != &common; block = block->parent.get())
        for (const auto& receipt : block->receipts | std::views::filter(has_applied)) {
            reverted_.try_emplace(receipt.id, receipt.changes, block->header().iat);
            outdated.insert(receipt.id);
        }
    if (reverted_.empty()) return;
    ChangedList added;
    for (const auto* block = &tip; block != &common; block = block->parent.get())
        for (const auto& receipt : block->receipts | std::views::reverse) {
            const auto first = reverted_.find(receipt.id);
            if (first == reverted_.end() || !has_applied(receipt)) continue;
            const auto time = block->header().iat;
            auto differences = list_differences({first->second.changes, first->second.time},
                                                {receipt.changes, time}, block->state);
            if (!differences.empty())
                added.push_back({receipt.id, receipt.sender, time, receipt.first_action,
                                 std::move(differences)});
        }
    std::erase_if(reverted_, [&](const auto& one) {
        const auto* position = tip.find_entry(one.first);
        return position != nullptr
                   ? position->height <= tip.finality.final
                   : one.second.time.seconds + ledger::kTxLifetimeMax < tip.header().iat.seconds;
    });
    if (added.empty() && outdated.empty()) return;
    ChangedList list = *list_;
    std::erase_if(list, [&](const auto& result) { return outdated.contains(result.id); });
    std::ranges::move(added | std::views::reverse, std::back_inserter(list));
    publish(std::move(list));
}

void ChangedResults::restore(ChangedList results) {
    std::erase_if(results, [this](const ChangedResult& result) {
        return std::ranges::contains(*list_, result.id, &ChangedResult::id);
    });
    std::ranges::copy(*list_, std::back_inserter(results));
    publish(std::move(results));
}

void ChangedResults::clean_up(base::Time now) {
    const auto is_old = [now](const ChangedResult& result) {
        return result.since.seconds + kLostSeconds < now.seconds;
    };
    if (std::ranges::none_of(*list_, is_old)) return;
    ChangedList list = *list_;
    std::erase_if(list, is_old);
    publish(std::move(list));
}

void ChangedResults::publish(ChangedList list) {
    if (list.size() > kChangedResultsMax)
        list.erase(list.begin(), std::prev(list.end(), kChangedResultsMax));
    list_ = std::make_shared<const ChangedList>(std::move(list));
}

}  // namespace engine
