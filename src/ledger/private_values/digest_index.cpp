// SPDX-License-Identifier: Apache-2.0
// The index has three kinds of entries: a value by its id, the last period of a digest in a record
// by the hash of both, and each earlier period by this hash and its number.
#include "ledger/private_values/digest_index.hpp"

#include <algorithm>
#include <cstring>
#include <map>
#include <utility>

#include "ledger/apply.hpp"
#include "ledger/organisations/organisation.hpp"

namespace ledger {

namespace {

// The first byte of an entry.
constexpr char kValueEntry = 'v';
constexpr char kPeriodEntry = 'p';
// Bits of the number that says which optional members an encoded value has.
constexpr std::int64_t kHasRemoved = 1;
constexpr std::int64_t kHasOrganisations = 2;

/// The blocks after which a digest in a record stood for one value.
struct Period {
    ValueId id;
    base::Height first;
    std::optional<base::Height> end = {};  // the block that removed the digest
    std::int64_t number = 0;               // how many earlier periods there are
};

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

std::string encode_entry(const PrivateValue& value) {
    DigestEncoder encoder{{kValueEntry}};
    encoder.put_value(value);
    return std::move(encoder.bytes);
}

std::string encode_entry(const Period& period) {
    DigestEncoder encoder{{kPeriodEntry}};
    encoder.put_hash(period.id.hash);
    encoder.put_number(period.first.value);
    encoder.put_number(period.end ? period.end->value + 1 : 0);
    encoder.put_number(period.number);
    return std::move(encoder.bytes);
}

/// A peer can name the key of any entry as the id of a value.
std::optional<PrivateValue> decode_value(std::string_view entry) {
    if (!entry.starts_with(kValueEntry)) return std::nullopt;
    return DigestDecoder{entry.substr(1)}.take_value();
}

std::optional<Period> decode_period(std::string_view entry) {
    if (!entry.starts_with(kPeriodEntry)) return std::nullopt;
    DigestDecoder decoder{entry.substr(1)};
    Period period{{decoder.take_hash()}, {decoder.take_number()}};
    if (const auto end = decoder.take_number(); end > 0) period.end = base::Height{end - 1};
    period.number = decoder.take_number();
    return period;
}

std::optional<ValueId> id_unless_ended(const std::optional<Period>& period) {
    return period && !period->end ? std::optional{period->id} : std::nullopt;
}

}  // namespace

/// Collects the changes of one block, or of one pending transaction.
class DigestIndex::Editor {
  public:
    Editor(const DigestIndex& before, base::Height height, base::Time time)
        : before_{before}, height_{height}, time_{time} {}

    void apply(const base::EntryId& transaction, const DigestChange& change,
               const base::WalletId& sender) {
        switch (change.kind) {
            case DigestChange::Kind::written: {
                // A chain has each transaction only once, so no earlier block has the value.
                const auto id = value_id(transaction, change.digest);
                add(change, id,
                    changes_.contains(id.hash)
                        ? without_removal(value_of(id))
                        : PrivateValue{transaction, change.digest, {}, {}, sender});
                break;
            }
            case DigestChange::Kind::moved:
                if (const auto id =
                        id_unless_ended(period_at(position_of(change.from, change.digest))))
                    add(change, *id, value_of(*id));
                break;
            case DigestChange::Kind::removed: remove(change); break;
            case DigestChange::Kind::restricted: {
                const auto id = value_id(transaction, change.digest);
                auto value = value_of(id);
                value.organisations.insert(change.from.key.substr(organisation_key("").key.size()));
                value.first_collections.insert(change.record.collection);
                changes_[id.hash] = encode_entry(value);
                break;
            }
        }
    }

    /// Gives a record its value back if it has the same digest before and after a block.  Otherwise
    /// a writer could destroy a value without a trace in the history, by removing and adding the
    /// digest.
    void keep_unchanged(const DigestChange& change, const State& after) {
        if (change.kind != DigestChange::Kind::removed ||
            !after.get(change.record)
                 .value_or("")
                 .contains(R"({"...":")" + change.digest + R"("})"))
            return;
        const auto id = before_.find_id(change.record, change.digest);
        if (!id) return;
        remove(change);
        add(change, *id, without_removal(value_of(*id)));
    }

    [[nodiscard]] std::shared_ptr<const Entries> take_entries() {
        if (changes_.empty()) return nullptr;
        return std::make_shared<const Entries>(std::move_iterator{changes_.begin()},
                                               std::move_iterator{changes_.end()});
    }

  private:
    [[nodiscard]] std::string entry_at(const base::Hash& key) const {
        const auto changed = changes_.find(key);
        return changed == changes_.end() ? before_.find_entry(key) : changed->second;
    }
    [[nodiscard]] PrivateValue value_of(const ValueId& id) const {
        return decode_value(entry_at(id.hash)).value();
    }
    [[nodiscard]] std::optional<Period> period_at(const base::Hash& position) const {
        return decode_period(entry_at(position));
    }

    void add(const DigestChange& change, const ValueId& id, PrivateValue value) {
        ++value.collections[change.record.collection];
        changes_[id.hash] = encode_entry(value);
        const auto position = position_of(change.record, change.digest);
        Period period{id, height_};
        if (const auto last = period_at(position)) {
            period.number = last->number;
            if (last->first < height_)
                changes_[period_key(position, period.number++)] = encode_entry(*last);
        }
        changes_[position] = encode_entry(period);
    }

    void remove(const DigestChange& change) {
        const auto position = position_of(change.record, change.digest);
        auto period = period_at(position);
        if (!period || period->end) return;
        auto value = value_of(period->id);
        if (--value.collections.at(change.record.collection) == 0) {
            if (value.collections.size() == 1)
                value.removed = time_;
            else
                value.collections.erase(change.record.collection);
        }
        period->end = height_;
        changes_[period->id.hash] = encode_entry(value);
        changes_[position] = encode_entry(*period);
    }

    const DigestIndex& before_;
    base::Height height_;
    base::Time time_;
    std::map<base::Hash, std::string> changes_;
};

void DigestIndex::apply(const base::EntryId& transaction, std::span<const DigestChange> changes,
                        base::Time time, const base::WalletId& sender) {
    Editor editor{*this, {}, time};
    for (const auto& change : changes) editor.apply(transaction, change, sender);
    if (const auto entries = editor.take_entries()) unsaved_ = unsaved_.put_all(*entries);
}

void DigestIndex::add_block(base::Height height, base::Time time,
                            const std::vector<Receipt>& receipts, const State& after) {
    Editor editor{*this, height, time};
    for (const auto& receipt : receipts)
        for (const auto& change : receipt.digests) editor.apply(receipt.id, change, receipt.sender);
    for (const auto& receipt : receipts)
        for (const auto& change : receipt.digests) editor.keep_unchanged(change, after);
    add_entries(editor.take_entries());
}

DigestIndex DigestIndex::moved_onto(DigestIndex parent) const {
    parent.add_entries(last_block_);
    return parent;
}

void DigestIndex::add_entries(std::shared_ptr<const Entries> entries) {
    last_block_ = std::move(entries);
    if (last_block_) unsaved_ = unsaved_.put_all(*last_block_);
}

std::string DigestIndex::encode_last_block() const {
    if (!last_block_) return {};
    DigestEncoder encoder;
    for (const auto& [key, entry] : *last_block_) {
        encoder.put_hash(key);
        encoder.put_text(entry);
    }
    return std::move(encoder.bytes);
}

void DigestIndex::for_each_entry(std::string_view bytes, const EntryVisitor& visit) {
    for (DigestDecoder decoder{bytes}; !decoder.rest.empty();) {
        const auto key = decoder.take_hash();
        const auto entry = decoder.take(static_cast<std::size_t>(decoder.take_number()));
        visit(key, entry, entry.starts_with(kValueEntry));
    }
}

std::string DigestIndex::find_entry(const base::Hash& key) const {
    if (const auto* entry = unsaved_.find(key)) return *entry;
    return saved_ ? saved_->find(key) : std::string{};
}

std::optional<PrivateValue> DigestIndex::find(const ValueId& id) const {
    return decode_value(find_entry(id.hash));
}

std::optional<ValueId> DigestIndex::find_id(const RecordKey& record,
                                            std::string_view digest) const {
    return id_unless_ended(decode_period(find_entry(position_of(record, digest))));
}

std::optional<ValueId> DigestIndex::find_id(const RecordKey& record, std::string_view digest,
                                            base::Height height) const {
    const auto position = position_of(record, digest);
    auto period = decode_period(find_entry(position));
    if (period && period->first > height) {
        // A writer can add a period with each block, so the search is binary.
        for (std::int64_t low = 0, high = std::exchange(period, {})->number; low < high;) {
            const auto middle =
                decode_period(find_entry(period_key(position, (low + high) / 2))).value();
            if (middle.first > height) {
                high = middle.number;
            } else {
                period = middle;
                low = middle.number + 1;
            }
        }
    }
    if (!period || (period->end && *period->end <= height)) return std::nullopt;
    return period->id;
}

std::vector<ValueId> DigestIndex::list_values(const ValueId& from, std::size_t max) const {
    auto ids = saved_ ? saved_->list_values(from, max) : std::vector<ValueId>{};
    const auto saved = ids.size();
    for (const auto* leaf = unsaved_.lower_bound(from.hash); leaf && ids.size() - saved < max;
         leaf = unsaved_.upper_bound(leaf->first))
        if (leaf->second.starts_with(kValueEntry)) ids.push_back({leaf->first});
    std::ranges::inplace_merge(ids, ids.begin() + static_cast<std::ptrdiff_t>(saved));
    ids.erase(std::ranges::unique(ids).begin(), ids.end());
    ids.resize(std::min(ids.size(), max));
    return ids;
}

}  // namespace ledger
