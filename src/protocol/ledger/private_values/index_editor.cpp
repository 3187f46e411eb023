// SPDX-License-Identifier: Apache-2.0
#include "ledger/private_values/index_editor.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "base/loose_json.hpp"
#include "ledger/contracts/records.hpp"
#include "ledger/organisations/organisation.hpp"

namespace ledger {

namespace {

constexpr std::int64_t kWeekSeconds = 7 * contract::kSecondsPerDay;
constexpr std::int64_t kYearSeconds = 31'557'600;
constexpr std::int64_t kYearsMax = 100;
constexpr std::int64_t kUntilErasedSeconds = 10'000 * kYearSeconds;

/// A period that is not valid counts as the longest one, so that nothing is lost.
std::int64_t declared_seconds(const base::Json& description) {
    const auto* history = description.find("history");
    if (history == nullptr || history->members() == nullptr) return 0;
    const auto* years = history->find("years") ? history->find("years")->integer() : nullptr;
    return years && *years >= 1 && *years <= kYearsMax ? *years * kYearSeconds
                                                       : kUntilErasedSeconds;
}

std::string organisation_of(const DigestChange& change) {
    return change.from.key.substr(organisation_key("").key.size());
}

void add_holder(PrivateValue& value, const std::string& collection) {
    value.removed.reset();
    std::erase_if(value.collections, [](const auto& entry) { return entry.second == 0; });
    ++value.collections[collection];
}

void drop_holder(PrivateValue& value, const std::string& collection) {
    if (--value.collections.at(collection) == 0 && value.collections.size() > 1)
        value.collections.erase(collection);
}

}  // namespace

void DigestIndex::Editor::read_contracts(const RecordDiff& changes) {
    const auto first = contract_key("");
    for (auto change = changes.lower_bound(first);
         change != changes.end() && change->first.collection == first.collection &&
         change->first.key.starts_with(first.key);
         ++change) {
        const auto record = *base::parse_json(change->second.value());
        // A head has no collections.  Its changed parts are among these records.
        for (const auto& [name, description] : base::loose::members_or_none(record, "collections"))
            declare(name, declared_seconds(description));
    }
}

void DigestIndex::Editor::declare(const std::string& collection, std::int64_t seconds) {
    const auto key = digest_entries::retention_key(collection);
    auto retentions = digest_entries::decode_retentions(entry_at(key));
    if (retentions.empty() && seconds == 0) return;
    for (auto& retention : retentions) retention.end = retention.end.value_or(height_);
    std::erase_if(retentions, [&](const auto& earlier) { return earlier.seconds <= seconds; });
    retentions.push_back({seconds});
    changes_[key] = digest_entries::encode(retentions);
    retentions_.erase(collection);
}

std::int64_t DigestIndex::Editor::retention_since(const std::string& collection,
                                                  base::Height height) {
    const auto [known, is_new] = retentions_.try_emplace(collection);
    if (is_new)
        known->second =
            digest_entries::decode_retentions(entry_at(digest_entries::retention_key(collection)));
    for (const auto& [seconds, end] : known->second)
        if (!end || *end >= height) return seconds;
    return 0;
}

void DigestIndex::Editor::apply(const base::EntryId& transaction,
                                std::span<const DigestChange> changes,
                                const base::WalletId& sender) {
    // A chain has each transaction only once, so no earlier block has its values.
    const auto new_value = [&](const ValueId& id, const std::string& digest) {
        return changes_.contains(id.hash) ? value_of(id)
                                          : PrivateValue{transaction, digest, {}, {}, sender};
    };
    for (const auto& change : changes) {
        const auto id = value_id(transaction, change.digest);
        switch (change.kind) {
            case DigestChange::Kind::written: add(change, id, new_value(id, change.digest)); break;
            case DigestChange::Kind::reason:
                add_reason(change.record, id, new_value(id, change.digest));
                break;
            case DigestChange::Kind::moved:
                if (const auto moved =
                        digest_entries::id_unless_ended(period_of(change.from, change.digest)))
                    add(change, *moved, value_of(*moved));
                break;
            case DigestChange::Kind::removed: remove(change); break;
            case DigestChange::Kind::restricted: restrict(change, id); break;
            case DigestChange::Kind::erased: break;
        }
    }
    for (const auto& change : changes) {
        if (change.kind != DigestChange::Kind::erased) continue;
        erase(change, change.member);
        erase(change, digest_entries::kReasonsMember);
    }
}

void DigestIndex::Editor::keep_unchanged(const DigestChange& change, const State& after) {
    if (change.kind != DigestChange::Kind::removed ||
        !after.get(change.record).value_or("").contains(R"({"...":")" + change.digest + R"("})"))
        return;
    const auto id = before_.find_id(change.record, change.digest);
    if (!id) return;
    remove(change);
    add(change, *id, value_of(*id));
}

std::shared_ptr<const DigestIndex::Entries> DigestIndex::Editor::take_entries() {
    if (changes_.empty()) return nullptr;
    return std::make_shared<const Entries>(std::move_iterator{changes_.begin()},
                                           std::move_iterator{changes_.end()});
}

std::string DigestIndex::Editor::entry_at(const base::Hash& key) const {
    const auto changed = changes_.find(key);
    return changed == changes_.end() ? before_.find_entry(key) : changed->second;
}

PrivateValue DigestIndex::Editor::value_of(const ValueId& id) const {
    return digest_entries::decode_value(entry_at(id.hash)).value();
}

const digest_entries::RecordKeys& DigestIndex::Editor::keys_of(const RecordKey& record) {
    if (const auto known = keys_.find(record); known != keys_.end()) return known->second;
    return keys_.emplace(record, digest_entries::RecordKeys{key_hash(record)}).first->second;
}

std::optional<digest_entries::Period> DigestIndex::Editor::period_of(const RecordKey& record,
                                                                     std::string_view digest) {
    const auto& keys = keys_of(record);
    return digest_entries::find_last_period(
        keys, digest_entries::decode_first_values(entry_at(keys.first_values)), digest,
        [this](const base::Hash& key) { return entry_at(key); });
}

void DigestIndex::Editor::add(const DigestChange& change, const ValueId& id, PrivateValue value) {
    add_holder(value, change.record.collection);
    changes_[id.hash] = digest_entries::encode(value);
    const auto last = period_of(change.record, change.digest);
    if (!last && add_first_value(change.record, id, value.transaction)) return;
    const auto position = keys_of(change.record).position_of(change.digest);
    digest_entries::Period period{id, height_};
    if (last) {
        period.number = last->number;
        if (last->first < height_)
            changes_[digest_entries::numbered_key(position, period.number++)] =
                digest_entries::encode(*last);
    }
    changes_[position] = digest_entries::encode(period);
}

bool DigestIndex::Editor::add_first_value(const RecordKey& record, const ValueId& id,
                                          const base::EntryId& transaction) {
    const auto key = keys_of(record).first_values;
    auto first = digest_entries::decode_first_values(entry_at(key))
                     .value_or(digest_entries::FirstValues{transaction, height_});
    if (first.transaction != transaction || first.height != height_ || !first.add(id)) return false;
    changes_[key] = digest_entries::encode(first);
    return true;
}

void DigestIndex::Editor::add_reason(const RecordKey& record, const ValueId& id,
                                     PrivateValue value) {
    add_holder(value, record.collection);
    const auto seconds = std::max(retention_since(record.collection, height_), kWeekSeconds);
    keep(record, digest_entries::kReasonsMember, id, seconds, value);
    settle(id, std::move(value));
}

void DigestIndex::Editor::restrict(const DigestChange& change, const ValueId& id) {
    auto value = value_of(id);
    value.organisations.insert(organisation_of(change));
    value.first_collections.insert(change.record.collection);
    changes_[id.hash] = digest_entries::encode(value);
}

void DigestIndex::Editor::remove(const DigestChange& change) {
    auto period = period_of(change.record, change.digest);
    if (!period || period->end) return;
    auto value = value_of(period->id);
    // Otherwise a new contract could end the period by moving the value away and dropping it there.
    const auto in_target =
        change.from.collection.empty() ? 0 : retention_since(change.from.collection, height_);
    if (const auto seconds = retention_since(change.record.collection, period->first);
        seconds > in_target)
        keep(change.record, change.member, period->id, seconds, value);
    else
        drop_holder(value, change.record.collection);
    settle(period->id, std::move(value));
    period->end = height_;
    changes_[keys_of(change.record).position_of(change.digest)] = digest_entries::encode(*period);
}

void DigestIndex::Editor::keep(const RecordKey& record, std::string_view member, const ValueId& id,
                               std::int64_t seconds, PrivateValue& value) {
    const digest_entries::KeptValue kept{id, {time_.seconds + seconds}};
    value.kept_until.insert(kept.until);
    const auto key = digest_entries::kept_list_key(record, member);
    auto list = digest_entries::decode_kept_list(entry_at(key));
    changes_[digest_entries::numbered_key(key, list.end++)] = digest_entries::encode(kept);
    changes_[key] = digest_entries::encode(list);
}

/// It visits each kept value only once, so repeated erasures cost no more than their gas pays.
void DigestIndex::Editor::erase(const DigestChange& change, std::string_view member) {
    const auto key = digest_entries::kept_list_key(change.record, member);
    auto list = digest_entries::decode_kept_list(entry_at(key));
    if (list.first == list.end) return;
    for (; list.first < list.end; ++list.first) {
        const auto kept = digest_entries::decode_kept_value(
            entry_at(digest_entries::numbered_key(key, list.first)));
        auto value = value_of(kept.id);
        value.kept_until.erase(value.kept_until.find(kept.until));
        drop_holder(value, change.record.collection);
        const bool is_foreign =
            !value.organisations.empty() && !value.organisations.contains(organisation_of(change));
        value.is_erased_by_others |= is_foreign;
        if (value.removed) {
            // One erasure ends a reason, whichever other records keep it.
            auto end = base::Time{time_.seconds + (is_foreign ? kWeekSeconds : 0)};
            if (member != digest_entries::kReasonsMember && !value.kept_until.empty())
                end = std::max(end, *value.kept_until.rbegin());
            value.removed = std::min(*value.removed, end);
        }
        changes_[kept.id.hash] = digest_entries::encode(value);
    }
    changes_[key] = digest_entries::encode(list);
}

void DigestIndex::Editor::settle(const ValueId& id, PrivateValue value) {
    std::int64_t holders = 0;
    for (const auto& [collection, records] : value.collections) holders += records;
    if (holders == std::ssize(value.kept_until))
        value.removed =
            value.kept_until.empty() ? time_ : std::max(time_, *value.kept_until.rbegin());
    changes_[id.hash] = digest_entries::encode(value);
}

}  // namespace ledger
