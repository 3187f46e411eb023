// SPDX-License-Identifier: Apache-2.0
// Ports that access records.  Their price is already paid, except for the bytes of a record that
// GET reads.  GET charges for these as soon as it knows their number.
#include <algorithm>
#include <string>

#include "contract/disclosure.hpp"
#include "contract/port_handler.hpp"

namespace contract {

using base::Json;
using oisc::PortAnswer;

namespace {

/// RFC 9901, section 7.1, refuses a token with the same digest twice.  So no proof of such a record
/// could disclose a value.
bool has_digest_twice(std::string_view record) {
    auto digests = find_digests(record);
    std::ranges::sort(digests);
    return std::ranges::adjacent_find(digests) != digests.end();
}

}  // namespace

PortAnswer PortHandler::access_record(const PortRow& row, Word v, std::int64_t& gas) {
    const auto* collection = values_.find_string(x_);
    const Word key_handle = row.port == Port::PUT || row.port == Port::ERASE ? y_ : v;
    const auto* key = values_.find_string(key_handle);
    if (collection == nullptr) return trap("the name of the collection is not a string");
    if (key == nullptr) return trap_on(key_handle, "is not a string", "the record key ");
    if (!is_record_key(*key))
        return trap("the record key does not have 1 to 128 bytes, or has control characters");
    if (!std::ranges::binary_search(function_.collections, *collection))
        return trap("the function does not declare this collection");
    if (std::ranges::binary_search(function_.hidden, *collection))
        return trap("another contract owns this collection, and does not share it");
    if (row.port != Port::GET && row.port != Port::HAS &&
        std::ranges::binary_search(function_.read_only, *collection))
        return trap("only the contract that owns this collection can change it");
    record_key_.collection = *collection;
    record_key_.key = *key;
    if (row.port == Port::PUT) return put_record(v);
    if (row.port == Port::ERASE) return erase_earlier_values(v);
    const auto record = find_record();
    const bool existed = record.has_value();
    if (existed && row.port == Port::GET) return get_record(row, *record, gas);
    if (row.port == Port::DEL) diff.insert_or_assign(std::move(record_key_), std::nullopt);
    return set_result(existed ? 1 : 0);
}

/// Contracts cannot change the collection `wallets`, so the records before the call are current.
PortAnswer PortHandler::check_wallet(Word v) {
    constexpr std::size_t kIdBytes = 43;
    const std::string* const id = find_string(v);
    if (id == nullptr) return PortAnswer::trapped;
    if (id->size() != kIdBytes) return set_result(0);  // the price does not cover a long key
    const auto record = records_.get({"wallets", *id});
    // The record is canonical JSON, in which only the member `revoked` after the member `name` can
    // look like this: in a string, each quotation mark has a backslash before it.  Parsing the
    // record would take ten times as long.
    constexpr std::string_view kRevoked = R"(","revoked":)";
    return set_result(record && !record->contains(kRevoked) ? 1 : 0);
}

PortAnswer PortHandler::check_organisation(Word v) {
    const std::string* const id = find_string(v);
    if (id == nullptr) return PortAnswer::trapped;
    if (!is_name(*id)) return set_result(0);
    const auto record = records_.get({"roles", "organisation." + *id});
    if (!record) return set_result(0);
    // `suspended` is the last member, and the price does not cover reading a long record.
    const auto last_member = record->substr(record->rfind(','));
    return set_result(last_member.starts_with(R"(,"suspended":)") ? 0 : 1);
}

std::optional<std::string_view> PortHandler::find_record() const {
    if (const auto changed = diff.find(record_key_); changed != diff.end()) return changed->second;
    return records_.get(record_key_);
}

/// Charges for the text before parsing it, and then for the value if that has more bytes.
PortAnswer PortHandler::get_record(const PortRow& row, std::string_view text, std::int64_t& gas) {
    const auto text_price = row.price.of_bytes(static_cast<std::int64_t>(text.size()));
    if (!pay(text_price, gas)) return PortAnswer::out_of_gas;
    auto value = base::parse_json(text);
    if (!value) return trap("the record is not valid JSON");
    const auto more = row.price.of_bytes(size_of(*value)) - text_price;
    if (more > 0 && !pay(more, gas)) return PortAnswer::out_of_gas;
    return set_result_value(std::move(*value));
}

PortAnswer PortHandler::put_record(Word v) {
    const Json* value = find_value(v);
    if (value == nullptr) return PortAnswer::trapped;
    if (depth_of(*value) > kDepthMax) return trap("the value is nested deeper than 24 levels");
    auto text = base::write_json(*value);
    if (std::ssize(text) > call_.record_bytes_max)
        return trap("the record has more than " + std::to_string(call_.record_bytes_max) +
                    " bytes");
    if (has_digest_twice(text)) return trap("the record has the same private value twice");
    diff.insert_or_assign(std::move(record_key_), std::move(text));
    return PortAnswer::ok;
}

PortAnswer PortHandler::erase_earlier_values(Word v) {
    const Json* value = find_value(v);
    if (value == nullptr) return PortAnswer::trapped;
    if (!base::has_members(*value, {"members", "owner"}))
        return trap("an erasure has exactly the members `members` and `owner`");
    const auto* owner = value->find("owner")->string();
    if (owner == nullptr || !(owner->empty() || is_name(*owner)))
        return trap("the owner of an erasure is neither a name nor empty");
    const auto* members = value->find("members")->array();
    const auto is_member = [](const Json& name) {
        return name.string() != nullptr && name.string()->size() <= kErasedMemberBytesMax;
    };
    if (members == nullptr || members->empty() || members->size() > kErasedMembersMax ||
        !std::ranges::all_of(*members, is_member))
        return trap("an erasure names 1 to 256 members of at most 64 bytes");
    auto& erasure = erasures.emplace_back(Erasure{record_key_, *owner, {}});
    for (const Json& name : *members) erasure.members.push_back(*name.string());
    return PortAnswer::ok;
}

}  // namespace contract
