// SPDX-License-Identifier: Apache-2.0
#include "ledger/private_values/index_entries.hpp"

#include <algorithm>
#include <cstring>
#include <map>
#include <set>
#include <utility>

#include "base/base64url.hpp"

namespace ledger::digest_entries {

namespace {

// The first byte of an entry.
constexpr char kValueEntry = 'v';
constexpr char kPeriodEntry = 'p';
constexpr char kOtherEntry = 'o';
// Bits of the number that says which optional members an encoded value has.
constexpr std::int64_t kHasRemoved = 1;
constexpr std::int64_t kHasOrganisations = 2;
constexpr std::int64_t kIsKept = 4;
constexpr std::int64_t kIsErasedByOthers = 8;

constexpr std::size_t kIdStartBytes = 16;
// These limit what the search for one value reads.
constexpr std::size_t kFirstValuesMax = 128;
constexpr std::size_t kSharingValuesMax = 24;

/// Numbers have 7 bits in each byte, the lowest first.  A text follows its size.
struct DigestEncoder {
    std::string bytes;

    void put_number(std::int64_t number) {
        auto rest = static_cast<std::uint64_t>(number);
        for (; rest >= 0x80; rest >>= 7U) bytes += static_cast<char>(rest | 0x80U);
        bytes += static_cast<char>(rest);
    }
    void put_end(const std::optional<base::Height>& end) { put_number(end ? end->value + 1 : 0); }
    void put_hash(const base::Hash& hash) { bytes += base::view(hash); }
    void put_text(std::string_view text) {
        put_number(std::ssize(text));
        bytes += text;
    }
    void put_texts(const std::set<std::string>& texts) {
        put_number(std::ssize(texts));
        for (const auto& text : texts) put_text(text);
    }
    /// The ledger also accepts a digest that is not base64url.  The lowest bit of the size says so.
    void put_digest(std::string_view digest) {
        const auto decoded = base::base64url_decode(digest);
        const auto stored = decoded ? std::string_view{*decoded} : digest;
        put_number((2 * std::ssize(stored)) + (decoded ? 0 : 1));
        bytes += stored;
    }
    /// Leaves out the digest.
    void put_value(const PrivateValue& value) {
        put_hash(value.transaction.hash);
        put_hash(value.sender.hash);
        put_number((value.removed ? kHasRemoved : 0) |
                   (value.organisations.empty() ? 0 : kHasOrganisations) |
                   (value.kept_until.empty() ? 0 : kIsKept) |
                   (value.is_erased_by_others ? kIsErasedByOthers : 0));
        if (value.removed) put_number(value.removed->seconds);
        if (!value.organisations.empty()) {
            put_texts(value.organisations);
            put_texts(value.first_collections);
        }
        if (!value.kept_until.empty()) {
            put_number(std::ssize(value.kept_until));
            for (const auto time : value.kept_until) put_number(time.seconds);
        }
        put_number(std::ssize(value.collections));
        for (const auto& [collection, records] : value.collections) {
            put_text(collection);
            put_number(records);
        }
    }
};

struct StoredDigest {
    std::string_view bytes;
    bool is_text = false;

    [[nodiscard]] std::string text() const {
        return is_text ? std::string{bytes} : base::base64url(bytes);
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
    std::optional<base::Height> take_end() {
        const auto end = take_number();
        return end > 0 ? std::optional{base::Height{end - 1}} : std::nullopt;
    }
    base::Hash take_hash() {
        base::Hash hash{};
        std::memcpy(hash.data(), take(hash.size()).data(), hash.size());
        return hash;
    }
    std::string_view take_view() { return take(static_cast<std::size_t>(take_number())); }
    std::string take_text() { return std::string{take_view()}; }
    StoredDigest take_digest() {
        const auto number = static_cast<std::size_t>(take_number());
        return {take(number / 2), number % 2 == 1};
    }
    std::set<std::string> take_texts() {
        std::set<std::string> texts;
        for (auto left = take_number(); left > 0; --left) texts.insert(take_text());
        return texts;
    }
    PrivateValue take_value() {
        PrivateValue value;
        value.transaction.hash = take_hash();
        value.sender.hash = take_hash();
        const auto has = take_number();
        if ((has & kHasRemoved) != 0) value.removed = base::Time{take_number()};
        if ((has & kHasOrganisations) != 0) {
            value.organisations = take_texts();
            value.first_collections = take_texts();
        }
        for (auto left = (has & kIsKept) != 0 ? take_number() : 0; left > 0; --left)
            value.kept_until.insert({take_number()});
        value.is_erased_by_others = (has & kIsErasedByOthers) != 0;
        for (auto left = take_number(); left > 0; --left) {
            auto& records = value.collections[take_text()];
            records = static_cast<int>(take_number());
        }
        return value;
    }
};

DigestDecoder open_entry(std::string_view entry) {
    DigestDecoder decoder{entry};
    decoder.take(1);
    return decoder;
}

void visit_sharing_values(std::string_view entry,
                          const std::function<void(const base::Hash&, std::string_view)>& visit) {
    auto decoder = open_entry(entry);
    const base::EntryId transaction{DigestDecoder{decoder.take_view()}.take_hash()};
    while (!decoder.rest.empty()) {
        const auto id = value_id(transaction, decoder.take_digest().text());
        visit(id.hash, entry.substr(0, entry.size() - decoder.rest.size()));
    }
}

}  // namespace

bool FirstValues::add(const ValueId& id) {
    if (id_starts.size() == kFirstValuesMax * kIdStartBytes) return false;
    id_starts += base::view(id.hash).substr(0, kIdStartBytes);
    return true;
}

std::optional<Period> FirstValues::find_period(std::string_view digest) const {
    const auto id = value_id(transaction, digest);
    if (!id_starts.contains(base::view(id.hash).substr(0, kIdStartBytes))) return std::nullopt;
    return Period{id, height};
}

base::Hash RecordKeys::position_of(std::string_view digest) const {
    return base::sha256_of({base::view(record), digest});
}

base::Hash numbered_key(const base::Hash& key, std::int64_t number) {
    return base::sha256_of({base::view(key), std::to_string(number)});
}

// A digest could have the text of a member, but not that of its hash.
base::Hash kept_list_key(const RecordKey& record, std::string_view member) {
    return base::sha256_of({base::view(key_hash(record)), base::view(base::sha256(member))});
}

base::Hash retention_key(std::string_view collection) {
    return key_hash({std::string{collection}, ""});
}

std::string encode(const PrivateValue& value) {
    DigestEncoder shared;
    shared.put_value(value);
    DigestEncoder encoder{{kValueEntry}};
    encoder.put_text(shared.bytes);
    encoder.put_digest(value.digest);
    return std::move(encoder.bytes);
}

std::string encode(const Period& period) {
    DigestEncoder encoder{{kPeriodEntry}};
    encoder.put_hash(period.id.hash);
    encoder.put_number(period.first.value);
    encoder.put_end(period.end);
    encoder.put_number(period.number);
    return std::move(encoder.bytes);
}

std::string encode(const FirstValues& first) {
    DigestEncoder encoder{{kOtherEntry}};
    encoder.put_hash(first.transaction.hash);
    encoder.put_number(first.height.value);
    return std::move(encoder.bytes) + first.id_starts;
}

std::string encode(const KeptList& list) {
    DigestEncoder encoder{{kOtherEntry}};
    encoder.put_number(list.first);
    encoder.put_number(list.end);
    return std::move(encoder.bytes);
}

std::string encode(const KeptValue& kept) {
    DigestEncoder encoder{{kOtherEntry}};
    encoder.put_hash(kept.id.hash);
    encoder.put_number(kept.until.seconds);
    return std::move(encoder.bytes);
}

std::string encode(const std::vector<Retention>& retentions) {
    DigestEncoder encoder{{kOtherEntry}};
    for (const auto& [seconds, end] : retentions) {
        encoder.put_number(seconds);
        encoder.put_end(end);
    }
    return std::move(encoder.bytes);
}

bool is_value(std::string_view entry) { return entry.starts_with(kValueEntry); }

/// A peer can name the key of any entry as the id of a value.
std::optional<PrivateValue> decode_value(std::string_view entry) {
    if (!is_value(entry)) return std::nullopt;
    auto decoder = open_entry(entry);
    auto value = DigestDecoder{decoder.take_view()}.take_value();
    auto digest = decoder.take_digest();
    while (!decoder.rest.empty()) digest = decoder.take_digest();
    value.digest = digest.text();
    return value;
}

std::optional<Period> decode_period(std::string_view entry) {
    if (!entry.starts_with(kPeriodEntry)) return std::nullopt;
    auto decoder = open_entry(entry);
    return Period{
        {decoder.take_hash()}, {decoder.take_number()}, decoder.take_end(), decoder.take_number()};
}

std::optional<FirstValues> decode_first_values(std::string_view entry) {
    if (entry.empty()) return std::nullopt;
    auto decoder = open_entry(entry);
    return FirstValues{{decoder.take_hash()}, {decoder.take_number()}, std::string{decoder.rest}};
}

KeptList decode_kept_list(std::string_view entry) {
    if (entry.empty()) return {};
    auto decoder = open_entry(entry);
    return {decoder.take_number(), decoder.take_number()};
}

KeptValue decode_kept_value(std::string_view entry) {
    auto decoder = open_entry(entry);
    return {{decoder.take_hash()}, {decoder.take_number()}};
}

std::vector<Retention> decode_retentions(std::string_view entry) {
    std::vector<Retention> retentions;
    if (entry.empty()) return retentions;
    for (auto decoder = open_entry(entry); !decoder.rest.empty();)
        retentions.push_back({decoder.take_number(), decoder.take_end()});
    return retentions;
}

std::optional<Period> find_last_period(
    const RecordKeys& keys, const std::optional<FirstValues>& first, std::string_view digest,
    const std::function<std::string(const base::Hash&)>& entry_at) {
    if (!first) return std::nullopt;
    const auto period = decode_period(entry_at(keys.position_of(digest)));
    return period ? period : first->find_period(digest);
}

std::string write_entries(std::span<const std::pair<base::Hash, std::string>> entries) {
    DigestEncoder encoder;
    std::map<std::string_view, std::vector<std::string_view>> digests;  // by the bytes before them
    for (const auto& [key, entry] : entries) {
        if (is_value(entry)) {
            auto decoder = open_entry(entry);
            decoder.take_view();
            const auto before =
                std::string_view{entry}.substr(0, entry.size() - decoder.rest.size());
            digests[before].push_back(decoder.rest);
        } else {
            encoder.put_text(entry);
            encoder.put_hash(key);
        }
    }
    for (const auto& [shared, list] : digests)
        for (std::size_t next = 0; next < list.size();) {
            std::string entry{shared};
            for (const auto end = std::min(next + kSharingValuesMax, list.size()); next < end;
                 ++next)
                entry += list[next];
            encoder.put_text(entry);
        }
    return std::move(encoder.bytes);
}

void read_entries(std::string_view bytes,
                  const std::function<void(const base::Hash&, std::string_view)>& visit) {
    for (DigestDecoder decoder{bytes}; !decoder.rest.empty();) {
        if (const auto entry = decoder.take_view(); is_value(entry))
            visit_sharing_values(entry, visit);
        else
            visit(decoder.take_hash(), entry);
    }
}

}  // namespace ledger::digest_entries
