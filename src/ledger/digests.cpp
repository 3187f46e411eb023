// SPDX-License-Identifier: Apache-2.0
#include "ledger/digests.hpp"

#include <algorithm>
#include <cstring>
#include <set>
#include <utility>

#include "contract/disclosure.hpp"
#include "ledger/apply.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/organisations/record_lists.hpp"

namespace ledger {

namespace {

constexpr std::string_view kReaderRolePrefix = "reads_";
// Bits of the number that says which optional members an encoded value has.
constexpr std::int64_t kHasRemoved = 1;
constexpr std::int64_t kHasOrganisations = 2;

std::set<std::string_view> digests_in(std::optional<std::string_view> json) {
    std::set<std::string_view> digests;
    for (const auto digest : contract::find_digests(json.value_or("")))
        if (digest.size() == contract::kDigestLength) digests.insert(digest);
    return digests;
}

base::Hash position_of(const RecordKey& record, std::string_view digest) {
    return base::sha256_of({base::view(key_hash(record)), digest});
}

base::Hash period_key(const base::Hash& position, std::int64_t number) {
    return base::sha256_of({base::view(position), std::to_string(number)});
}

/// Returns the value as it is before it is added to a record again.
PrivateValue without_removal(PrivateValue value) {
    if (std::exchange(value.removed, std::nullopt)) value.collections.clear();
    return value;
}

/// Numbers have 7 bits in each byte, the lowest first.  A text follows its size.
struct DigestEncoder {
    std::string bytes;

    void put_number(std::int64_t number) {
        auto rest = static_cast<std::uint64_t>(number);
        for (; rest >= 0x80; rest >>= 7U) bytes += static_cast<char>(rest | 0x80U);
        bytes += static_cast<char>(rest);
    }
    void put_hash(const base::Hash& hash) { bytes += base::view(hash); }
    void put_text(std::string_view text) {
        put_number(std::ssize(text));
        bytes += text;
    }
    void put_texts(const std::set<std::string>& texts) {
        put_number(std::ssize(texts));
        for (const auto& text : texts) put_text(text);
    }
    void put_value(const PrivateValue& value) {
        put_hash(value.transaction.hash);
        put_hash(value.sender.hash);
        put_text(value.digest);
        put_number((value.removed ? kHasRemoved : 0) |
                   (value.organisations.empty() ? 0 : kHasOrganisations));
        if (value.removed) put_number(value.removed->seconds);
        if (!value.organisations.empty()) {
            put_texts(value.organisations);
            put_texts(value.first_collections);
        }
        put_number(std::ssize(value.collections));
        for (const auto& [collection, records] : value.collections) {
            put_text(collection);
            put_number(records);
        }
    }
};

struct DigestDecoder {
    std::string_view rest;

    std::string_view take(std::size_t size) {
        if (size > rest.size()) throw DamagedFile{"The index of private values is incomplete."};
        return std::exchange(rest, rest.substr(size)).substr(0, size);
    }
    std::int64_t take_number() {
        std::uint64_t number = 0;
        for (unsigned shift = 0; shift < 64; shift += 7) {
            const std::uint64_t byte = static_cast<unsigned char>(take(1)[0]);
            number |= (byte & 0x7FU) << shift;
            if (byte < 0x80) break;
        }
        return static_cast<std::int64_t>(number);
    }
    base::Hash take_hash() {
        base::Hash hash{};
        std::memcpy(hash.data(), take(hash.size()).data(), hash.size());
        return hash;
    }
    std::string take_text() { return std::string{take(static_cast<std::size_t>(take_number()))}; }
    std::set<std::string> take_texts() {
        std::set<std::string> texts;
        for (auto left = take_number(); left > 0; --left) texts.insert(take_text());
        return texts;
    }
    PrivateValue take_value() {
        PrivateValue value;
        value.transaction.hash = take_hash();
        value.sender.hash = take_hash();
        value.digest = take_text();
        const auto has = take_number();
        if ((has & kHasRemoved) != 0) value.removed = base::Time{take_number()};
        if ((has & kHasOrganisations) != 0) {
            value.organisations = take_texts();
            value.first_collections = take_texts();
        }
        for (auto left = take_number(); left > 0; --left) {
            auto& records = value.collections[take_text()];
            records = static_cast<int>(take_number());
        }
        return value;
    }
};

}  // namespace

ValueId value_id(const base::EntryId& transaction, std::string_view digest) {
    return {base::sha256_of({base::view(transaction.hash), digest})};
}

std::set<std::string> organisations_of_values(const base::Json& action,
                                              const contract::Function& function,
                                              const Wallet& sender,
                                              const contract::RecordView& state) {
    if (!sender.staff || !contract::has_readers_argument(function.params.document())) return {};
    std::set organisations{sender.staff->organisation};
    auto named = strings_in(action.find(contract::kReadersArgument));
    named.resize(std::min<std::size_t>(named.size(), contract::kFurtherReadersMax));
    // The admins could create an organisation with an unknown id later.
    for (auto& id : named)
        if (contract::is_name(id) && state.get(organisation_key(id)))
            organisations.insert(std::move(id));
    return organisations;
}

void find_digest_changes(const base::Json& action, const contract::RecordView& before,
                         const RecordDiff& diff, std::vector<DigestChange>& changes,
                         const std::set<std::string>& organisations) {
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
        if (given.contains(digest)) {
            changes.push_back({written, *record, std::string{digest}});
            for (const auto& id : organisations)
                changes.push_back({restricted, *record, std::string{digest}, organisation_key(id)});
        } else if (lost.contains(digest)) {
            changes.push_back(
                {moved, *record, std::string{digest}, *lost.lower_bound(digest)->second});
        }
    }
    for (const auto& [digest, record] : lost)
        changes.push_back({removed, *record, std::string{digest}});
}

bool may_read(const Wallet& wallet, std::string_view collection) {
    return !wallet.revoked && wallet.has_role("reads_" + std::string{collection});
}

bool may_read_own(const Wallet& wallet, std::string_view collection) {
    return !wallet.revoked && wallet.staff &&
           std::ranges::binary_search(wallet.staff->roles, "reads_" + std::string{collection});
}

std::vector<std::string> readable_collections(const Wallet& wallet) {
    std::vector<std::string> collections;
    for (const auto& role : wallet.listed_roles())
        if (!wallet.revoked && role.starts_with(kReaderRolePrefix))
            collections.push_back(role.substr(kReaderRolePrefix.size()));
    return collections;
}

bool may_read(const Wallet& wallet, const PrivateValue& value) {
    if (value.organisations.empty())
        return std::ranges::any_of(
            value.collections, [&](const auto& entry) { return may_read(wallet, entry.first); });
    return wallet.staff && value.organisations.contains(wallet.staff->organisation) &&
           std::ranges::any_of(value.first_collections, [&](const std::string& collection) {
               return may_read_own(wallet, collection);
           });
}

std::string reading_rights(const Wallet* wallet) {
    if (wallet == nullptr) return {};
    std::string rights;
    for (const auto& collection : readable_collections(*wallet))
        rights += collection + (may_read(*wallet, collection) ? '+' : ' ');
    return rights.append(wallet->organisation());
}

bool may_give(const base::WalletId& node, const Wallet& wallet, const PrivateValue& value) {
    return may_read(wallet, value) &&
           (value.organisations.empty() || is_confirmed_for(node, wallet));
}

void DigestIndex::apply(const base::EntryId& transaction, std::span<const DigestChange> changes,
                        base::Time time, const base::WalletId& sender) {
    for (const auto& change : changes) switch (change.kind) {
            case DigestChange::Kind::written: {
                const auto id = value_id(transaction, change.digest);
                const auto* known = find(id);
                add(change, id,
                    known ? without_removal(*known)
                          : PrivateValue{transaction, change.digest, {}, {}, sender});
                break;
            }
            case DigestChange::Kind::moved:
                if (const auto* id = find_id(change.from, change.digest))
                    add(change, *id, *find(*id));
                break;
            case DigestChange::Kind::removed: remove(change, time); break;
            case DigestChange::Kind::restricted: {
                const auto id = value_id(transaction, change.digest);
                auto value = *find(id);
                value.organisations.insert(change.from.key.substr(organisation_key("").key.size()));
                value.first_collections.insert(change.record.collection);
                values_ = values_.put(id.hash, std::move(value));
                break;
            }
        }
}

void DigestIndex::add_block(base::Height height, base::Time time,
                            const std::vector<Receipt>& receipts, const State& after) {
    const auto before = *this;
    height_ = height;
    for (const auto& receipt : receipts) apply(receipt.id, receipt.digests, time, receipt.sender);
    for (const auto& receipt : receipts) keep_unchanged(receipt.digests, before, after, time);
}

std::string DigestIndex::encode_last_block(const std::vector<Receipt>& receipts) const {
    std::map<base::Hash, const ValueId*> positions;
    std::set<ValueId> changed;
    for (const auto& receipt : receipts)
        for (const auto& [kind, record, digest, from] : receipt.digests) {
            positions.emplace(position_of(record, digest), find_id(record, digest));
            // A changed value is new, or a changed record had it before the block.
            if (kind == DigestChange::Kind::written) changed.insert(value_id(receipt.id, digest));
            if (const auto* id = find_id(record, digest, {height_.value - 1})) changed.insert(*id);
        }
    if (positions.empty()) return {};
    DigestEncoder encoder;
    encoder.put_number(height_.value);
    encoder.put_number(std::ssize(changed));
    for (const auto& id : changed) encoder.put_value(*find(id));
    encoder.put_number(std::ssize(positions));
    for (const auto& [position, id] : positions) {
        encoder.put_hash(position);
        encoder.put_number(id ? 1 : 0);
        if (id) encoder.put_hash(id->hash);
    }
    return std::move(encoder.bytes);
}

void DigestIndex::restore(std::string_view bytes) {
    if (bytes.empty()) return;
    DigestDecoder decoder{bytes};
    height_ = {decoder.take_number()};
    for (auto left = decoder.take_number(); left > 0; --left) {
        auto value = decoder.take_value();
        const auto id = value_id(value.transaction, value.digest);
        values_ = values_.put(id.hash, std::move(value));
    }
    for (auto left = decoder.take_number(); left > 0; --left) {
        const auto position = decoder.take_hash();
        if (decoder.take_number() != 0)
            begin_period(position, {decoder.take_hash()});
        else
            end_period(position);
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
        add(change, *id, without_removal(*find(*id)));
    }
}

const ValueId* DigestIndex::find_id(const RecordKey& record, std::string_view digest) const {
    const auto* period = last_periods_.find(position_of(record, digest));
    return period && !period->end ? &period->id : nullptr;
}

const ValueId* DigestIndex::find_id(const RecordKey& record, std::string_view digest,
                                    base::Height height) const {
    const auto position = position_of(record, digest);
    const auto* period = last_periods_.find(position);
    if (period && period->first > height) {
        // A writer can add a period with each block, so the search is binary.
        for (std::int64_t low = 0, high = std::exchange(period, nullptr)->number; low < high;) {
            const auto* middle = earlier_periods_.find(period_key(position, (low + high) / 2));
            if (middle->first > height) {
                high = middle->number;
            } else {
                period = middle;
                low = middle->number + 1;
            }
        }
    }
    return period && (!period->end || height < *period->end) ? &period->id : nullptr;
}

void DigestIndex::begin_period(const base::Hash& position, const ValueId& id) {
    Period period{id, height_};
    if (const auto* last = last_periods_.find(position)) {
        period.number = last->number;
        if (last->first < height_)
            earlier_periods_ = earlier_periods_.put(period_key(position, period.number++), *last);
    }
    last_periods_ = last_periods_.put(position, period);
}

void DigestIndex::end_period(const base::Hash& position) {
    const auto* last = last_periods_.find(position);
    if (last == nullptr || last->end) return;
    last_periods_ = last_periods_.put(position, {last->id, last->first, height_, last->number});
}

void DigestIndex::add(const DigestChange& change, const ValueId& id, PrivateValue value) {
    ++value.collections[change.record.collection];
    values_ = values_.put(id.hash, std::move(value));
    begin_period(position_of(change.record, change.digest), id);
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
    end_period(position_of(change.record, change.digest));
}

}  // namespace ledger
