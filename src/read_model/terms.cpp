// SPDX-License-Identifier: Apache-2.0
#include "read_model/terms.hpp"

#include <algorithm>

#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "contract/disclosure.hpp"
#include "read_model/sqlite.hpp"

namespace read_model {

using base::Json;

namespace {

constexpr std::size_t kWordsBytesMax = 4'096;
constexpr std::size_t kSortedBytesMax = 64;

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
    const auto part = text.substr(0, kWordsBytesMax);
    words += ' ' + fold(part);
    // `obrien` finds O'Brien too, and `mueller` finds Müller.
    static constexpr std::pair<std::string_view, std::string_view> kSpellings[] = {
        {"'", ""},   {"’", ""},   {"ä", "ae"}, {"ö", "oe"},
        {"ü", "ue"}, {"Ä", "ae"}, {"Ö", "oe"}, {"Ü", "ue"}};
    auto other = part;
    for (const auto& [from, to] : kSpellings)
        for (auto at = other.find(from); at != other.npos; at = other.find(from, at))
            other.replace(at, from.size(), to);
    if (other != part) words += ' ' + fold(other);
}

}  // namespace

std::string fold(std::string_view text) {
    // Unicode does not describe these as Latin letters with an accent.  Each has two bytes, and its
    // replacement follows.
    static constexpr std::string_view kRules[] = {"ßss", "æae", "œoe", "øo", "łl", "đd", "ðd",
                                                  "þth", "ıi",  "ħh",  "ёе", "άα", "έε", "ήη",
                                                  "ίι",  "όο",  "ύυ",  "ώω", "ϊι", "ϋυ"};
    auto words = tokenize(text);
    for (std::size_t at = 0; at < words.size(); ++at)
        if (static_cast<unsigned char>(words[at]) >= 0xc0)
            for (const auto rule : kRules)
                if (words.compare(at, 2, rule, 0, 2) == 0) words.replace(at, 2, rule.substr(2));
    return words;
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
    if (const auto* text = value->string())
        return '2' + fold(text->substr(0, 4 * kSortedBytesMax)).substr(0, kSortedBytesMax) + '\t' +
               (text->size() <= kSortedBytesMax ? *text : '#' + base::hex(base::sha256(*text)));
    return value->boolean() ? '3' + base::write_json(*value) : "4";
}

std::vector<std::string> sort_keys_of_filter(const std::string& value) {
    const Json text{value};
    std::vector keys{sort_key_of(&text)};
    if (const auto other = base::parse_json(value); other && (other->integer() || other->boolean()))
        keys.push_back(sort_key_of(&*other));
    return keys;
}

Json parse_members(std::string_view text) {
    auto value = base::parse_json(text);
    if (!value) throw DamagedFile{"a record is not JSON"};
    return value->members() ? std::move(*value) : Json::object({{"value", *value}});
}

}  // namespace read_model
