// SPDX-License-Identifier: Apache-2.0
#include "read_model/terms.hpp"

#include <algorithm>

#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "contract/disclosure.hpp"
#include "read_model/schema.hpp"
#include "read_model/sqlite.hpp"
#include "text/collation.hpp"
#include "text/normal_form.hpp"
#include "text/search.hpp"

namespace read_model {

using base::Json;

namespace {

constexpr std::size_t kSearchedBytesMax = 4'096;
constexpr std::size_t kWordsBytesMax = 2 * kSearchedBytesMax;  // with the other spellings

bool is_digest_or_id(const std::string& text) {
    return text.size() == contract::kDigestLength && base::base64url_decode(text).has_value();
}

bool is_token_character(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
           c == '_' || c == '.';
}

/// A long token, such as the credential of a certificate, would leave no space for other words.
bool is_long_token(const std::string& text) {
    constexpr std::size_t kTokenBytesMin = 512;
    return text.size() >= kTokenBytesMin && std::ranges::all_of(text, is_token_character);
}

void append_text(const std::string& text, std::string& words) {
    if (is_digest_or_id(text) || is_long_token(text)) return;
    text::append_search_words(std::string_view{text}.substr(0, kSearchedBytesMax), words);
}

/// Has a limited length, and is not the beginning of the result for another text.
std::string identify_text(const std::string& text) {
    constexpr std::size_t kPlainBytesMax = 64;
    if (text.size() <= kPlainBytesMax && !text.contains('\0')) return text + '\0';
    return '#' + base::hex(base::sha256(text)) + '\0';
}

/// The sort keys of all forms of a text begin with that of its normal form.  A cursor contains a
/// sort key, and must fit into a parameter of the API.
std::string sort_key_of_text(const std::string& text) {
    constexpr std::size_t kCollatedBytesMax = 256;
    const auto normal = text::clean(text);
    const auto start = std::string_view{normal}.substr(0, kCollatedBytesMax);
    return '2' + text::collation_key(start).substr(0, kCollatedBytesMax) + '\0' +
           identify_text(normal) + (text == normal ? "" : identify_text(text));
}

}  // namespace

std::string terms_version() {
    // Raise the number when this file, or a result of the module `text`, changes.
    return "1, " + text::describe_icu_version();
}

void append_words(const Json& value, std::string& words) {
    if (words.size() >= kWordsBytesMax) return;
    if (const auto* text = value.string()) append_text(*text, words);
    if (const auto* number = value.integer()) append_text(std::to_string(*number), words);
    if (const auto* items = value.array())
        for (const auto& item : *items) append_words(item, words);
    if (const auto* members = value.members())
        for (const auto& member : *members) append_words(member.value, words);
}

std::string sort_key_of(const Json* value) {
    if (value == nullptr || value->is_null()) return "9";
    // Numbers have at most 53 bits, so all sums have the same length and begin with 1.
    if (const auto* number = value->integer())
        return std::to_string(*number + 150'000'000'000'000'000);
    if (const auto* text = value->string()) return sort_key_of_text(*text);
    return value->boolean() ? '3' + base::write_json(*value) : "4";
}

bool is_key(std::string_view member) { return member.empty() || member == kCollatedKey; }

std::string sort_key_of(const std::string& member, const std::string& key, const Json& record) {
    if (member.empty()) return key;
    return member == kCollatedKey ? sort_key_of_text(key) : sort_key_of(record.find(member));
}

std::vector<SortKeyRange> sort_keys_of_filter(const std::string& value, bool is_exact) {
    const auto first = sort_key_of_text(is_exact ? value : text::clean(value));
    std::vector<SortKeyRange> ranges{{first, is_exact ? first : first + '\xff'}};
    if (const auto other = base::parse_json(value); other && (other->integer() || other->boolean()))
        ranges.push_back({sort_key_of(&*other), sort_key_of(&*other)});
    return ranges;
}

Json parse_members(std::string_view text) {
    auto value = base::parse_json(text);
    if (!value) throw DamagedFile{"a record is not JSON"};
    return value->members() ? std::move(*value) : Json::object({{"value", *value}});
}

}  // namespace read_model
