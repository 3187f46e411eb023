// SPDX-License-Identifier: Apache-2.0
// Each value of a record has these fields:
//
//     place     the number of its digest in the text
//     origin    the number of the first value with the same transaction and height.  If that is
//               this value, the two follow.
//     size      of the packed disclosure, which follows
#include "private_data/opened_values.hpp"

#include <algorithm>
#include <cstdint>

#include "contract/disclosure.hpp"
#include "private_data/fields.hpp"
#include "private_data/packed_disclosure.hpp"

namespace private_data {

namespace {

/// So the place and the origin have one byte each, and a search among the values stays short.
constexpr std::size_t kOpenedPlacesMax = 256;
constexpr std::size_t kOpenedHeightBytes = 6;
constexpr std::size_t kOpenedSizeBytes = 2;
static_assert(contract::kDisclosureBytesMax < 1U << (8 * kOpenedSizeBytes));

std::size_t count_record_bytes(const std::string& key, const std::string& bytes) {
    constexpr std::size_t kEntryBytes = 96;                    // of the map
    return kEntryBytes + key.size() + (bytes.size() * 9 / 8);  // the allocator rounds up
}

/// `name` gets the place and the disclosure of a value, and returns its digest.
OpenedRecord decode_opened(std::string_view bytes, std::size_t expected, const auto& name) {
    std::vector<OpenedValue> values;
    values.reserve(expected);
    for (FieldReader fields{bytes}; !fields.rest().empty();) {
        auto& value = values.emplace_back();
        const auto place = fields.take_number(1);
        const auto& origin = values.at(fields.take_number(1));
        const bool is_first = &origin == &value;
        value.transaction.hash = is_first ? fields.take_hash() : origin.transaction.hash;
        value.since.value = is_first
                                ? static_cast<std::int64_t>(fields.take_number(kOpenedHeightBytes))
                                : origin.since.value;
        value.disclosure = unpack_disclosure(fields.take(fields.take_number(kOpenedSizeBytes)));
        value.digest = name(place, value.disclosure);
    }
    return OpenedRecord{std::move(values)};
}

}  // namespace

bool OpenedValue::can_keep(const ledger::PrivateValue& value) {
    return value.organisations.empty() && !value.removed && value.collections.size() == 1 &&
           value.collections.begin()->second == 1;
}

ledger::PrivateValue OpenedValue::describe(const std::string& collection) const {
    return {transaction, digest, {{collection, 1}}};
}

const OpenedValue* OpenedRecord::find(std::string_view digest) const {
    const auto found = std::ranges::find(values_, digest, &OpenedValue::digest);
    return found == values_.end() ? nullptr : &*found;
}

void OpenedValues::put(const std::string& key, std::string_view text, const OpenedRecord& values,
                       std::size_t bytes_max) {
    const auto digests = contract::find_digests(text);
    std::string bytes;
    std::vector<const OpenedValue*> written;
    for (std::size_t place = 0; place < std::min(digests.size(), kOpenedPlacesMax); ++place) {
        const auto* value = values.find(digests[place]);
        const auto packed = value != nullptr ? pack_disclosure(value->disclosure) : std::nullopt;
        if (!packed) continue;
        const auto origin = std::ranges::find_if(written, [value](const OpenedValue* other) {
            return other->transaction == value->transaction && other->since == value->since;
        });
        append_number(bytes, place, 1);
        append_number(bytes, static_cast<std::uint64_t>(origin - written.begin()), 1);
        if (origin == written.end()) {
            bytes += base::view(value->transaction.hash);
            append_number(bytes, static_cast<std::uint64_t>(value->since.value),
                          kOpenedHeightBytes);
        }
        append_number(bytes, packed->size(), kOpenedSizeBytes);
        bytes += *packed;
        written.push_back(value);
    }
    if (bytes.empty() || bytes_ + count_record_bytes(key, bytes) > bytes_max) return;
    bytes_ += count_record_bytes(key, bytes);
    records_.emplace(key, bytes);  // a copy has no spare capacity
}

OpenedRecord OpenedValues::find(const std::string& key, std::string_view text) const {
    const auto found = records_.find(key);
    if (found == records_.end()) return {};
    const auto digests = contract::find_digests(text);
    return decode_opened(found->second, digests.size(),
                         [&](std::size_t place, std::string_view) { return digests.at(place); });
}

OpenedRecord OpenedValues::take(const std::string& key) {
    const auto taken = records_.extract(key);
    if (!taken) return {};
    bytes_ -= count_record_bytes(key, taken.mapped());
    return decode_opened(taken.mapped(), 0, [](std::size_t, std::string_view text) {
        return contract::digest_of(text);
    });
}

}  // namespace private_data
