// SPDX-License-Identifier: Apache-2.0
#include "ledger/digests.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "contract/disclosure.hpp"

namespace ledger {

namespace {

std::set<std::string_view> digests_in(std::optional<std::string_view> json) {
    std::set<std::string_view> digests;
    for (const auto digest : contract::find_digests(json.value_or("")))
        if (digest.size() == contract::kDigestLength) digests.insert(digest);
    return digests;
}

base::Hash position_of(const RecordKey& record, std::string_view digest) {
    return base::sha256_of({base::view(key_hash(record)), digest});
}

}  // namespace

ValueId value_id(const base::EntryId& transaction, std::string_view digest) {
    return {base::sha256_of({base::view(transaction.hash), digest})};
}

void find_digest_changes(const base::Json& action, const contract::RecordView& before,
                         const RecordDiff& diff, std::vector<DigestChange>& changes) {
    using enum DigestChange::Kind;
    std::multimap<std::string_view, const RecordKey*> gained;
    std::multimap<std::string_view, const RecordKey*> lost;
    for (const auto& [record, text] : diff) {
        auto old = digests_in(before.get(record));
        for (const auto digest : digests_in(text))
            if (old.erase(digest) == 0) gained.emplace(digest, &record);
        for (const auto digest : old) lost.emplace(digest, &record);
    }
    const auto arguments = gained.empty() ? "" : base::write_json(action);
    const auto given = digests_in(arguments);
    for (const auto& [digest, record] : gained) {
        if (given.contains(digest))
            changes.push_back({written, *record, std::string{digest}});
        else if (lost.contains(digest))
            changes.push_back(
                {moved, *record, std::string{digest}, *lost.lower_bound(digest)->second});
    }
    for (const auto& [digest, record] : lost)
        changes.push_back({removed, *record, std::string{digest}});
}

bool may_read(const Wallet& wallet, std::string_view collection) {
    return !wallet.revoked && wallet.has_role("reads_" + std::string{collection});
}

bool may_read(const Wallet& wallet, const PrivateValue& value) {
    return std::ranges::any_of(value.collections,
                               [&](const auto& entry) { return may_read(wallet, entry.first); });
}

void DigestIndex::apply(const base::EntryId& transaction, std::span<const DigestChange> changes,
                        base::Time time) {
    for (const auto& change : changes) switch (change.kind) {
            case DigestChange::Kind::written: {
                const auto id = value_id(transaction, change.digest);
                const auto* known = find(id);
                add(change, id,
                    known && !known->removed ? *known : PrivateValue{transaction, change.digest});
                break;
            }
            case DigestChange::Kind::moved:
                if (const auto* id = find_id(change.from, change.digest))
                    add(change, *id, *find(*id));
                break;
            case DigestChange::Kind::removed: remove(change, time); break;
        }
}

void DigestIndex::keep_unchanged(std::span<const DigestChange> changes, const DigestIndex& before,
                                 const State& after, base::Time time) {
    for (const auto& change : changes) {
        if (change.kind != DigestChange::Kind::removed) continue;
        const auto* id = before.find_id(change.record, change.digest);
        if (!id || !after.get(change.record)
                        .value_or("")
                        .contains(R"({"...":")" + change.digest + R"("})"))
            continue;
        remove(change, time);
        const auto& value = *find(*id);
        add(change, *id, value.removed ? PrivateValue{value.transaction, value.digest} : value);
    }
}

const ValueId* DigestIndex::find_id(const RecordKey& record, std::string_view digest) const {
    return ids_.find(position_of(record, digest));
}

void DigestIndex::add(const DigestChange& change, const ValueId& id, PrivateValue value) {
    ++value.collections[change.record.collection];
    values_ = values_.put(id.hash, std::move(value));
    ids_ = ids_.put(position_of(change.record, change.digest), id);
}

void DigestIndex::remove(const DigestChange& change, base::Time time) {
    const auto* id = find_id(change.record, change.digest);
    if (id == nullptr) return;
    auto value = *find(*id);
    if (--value.collections.at(change.record.collection) == 0) {
        if (value.collections.size() == 1)
            value.removed = time;
        else
            value.collections.erase(change.record.collection);
    }
    values_ = values_.put(id->hash, std::move(value));
    ids_ = ids_.erase(position_of(change.record, change.digest));
}

}  // namespace ledger
