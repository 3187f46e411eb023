// SPDX-License-Identifier: Apache-2.0
#include "read_model/terms.hpp"

#include <algorithm>

#include "base/base64url.hpp"
#include "base/hash.hpp"
#include "contract/disclosure.hpp"
#include "contract/formats.hpp"
#include "read_model/schema.hpp"
#include "read_model/sqlite.hpp"
#include "registers/catalog.hpp"
#include "text/collation.hpp"
#include "text/normal_form.hpp"
#include "text/search.hpp"

namespace read_model {

using base::Json;

namespace {

constexpr std::size_t kSearchedBytesMax = 4'096;
constexpr std::size_t kWordsBytesMax = 2 * kSearchedBytesMax;  // with the other spellings
constexpr std::size_t kPlainBytesMax = 64;  // a sort key has only the hash of a longer text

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

/// Returns nullopt unless the type has an order of its own, and the text is one of its values.
std::optional<std::string> sort_key_of_formatted(const std::string& text,
                                                 const registers::ValueType* kind) {
    return kind->make_sort_key != nullptr ? kind->make_sort_key(text) : std::nullopt;
}

/// Adds the keys of the texts and numbers at the path.  Lists do not show in a path.
void append_item_keys(const Json* value, std::string_view path, std::vector<std::string>& keys) {
    if (value == nullptr) return;
    const auto name = path.substr(0, path.find('.'));
    if (const auto* items = value->array())
        for (const auto& item : *items) append_item_keys(&item, path, keys);
    else if (!path.empty())
        append_item_keys(value->find(name), path.substr(std::min(name.size() + 1, path.size())),
                         keys);
    else if (value->string() || value->integer())
        keys.push_back(sort_key_of(value));
}

SortKeyRange range_of_one_key(const std::string& sort_key) { return {sort_key, sort_key + '\0'}; }

}  // namespace

std::string terms_version() {
    // Raise the number when this file, a sort key of a type, or a result of `text` changes.
    return "3, " + text::describe_icu_version();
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

void append_indexed_words(const Json& value, std::string& words) {
    const auto* text = value.string();
    if (text != nullptr && contract::parse_instant(*text)) return;
    if (text != nullptr && contract::parse_date(*text))
        append_words(text->substr(0, 4) + text->substr(5, 2) + text->substr(8), words);
    else if (const auto* members = value.members())
        for (const auto& member : *members) append_indexed_words(member.value, words);
    else
        append_words(value, words);
}

std::string sort_key_of(const Json* value, const registers::ValueType* kind) {
    if (value == nullptr || value->is_null()) return "9";
    if (const auto* number = value->integer()) return registers::make_number_sort_key(*number);
    if (const auto* text = value->string()) {
        auto formatted = sort_key_of_formatted(*text, kind);
        return formatted ? std::move(*formatted) : sort_key_of_text(*text);
    }
    if (value->array() && value->array()->empty()) return "8";
    return value->boolean() ? '3' + base::write_json(*value) : std::string{kContainerSortKey};
}

std::string_view cut_to_normal_form(std::string_view sort_key) {
    if (!sort_key.starts_with('2')) return sort_key;
    return sort_key.substr(0, sort_key.find('\0', sort_key.find('\0') + 1) + 1);
}

std::optional<std::string> restore_text(std::string_view sort_key) {
    if (!sort_key.starts_with('2') || cut_to_normal_form(sort_key) != sort_key) return std::nullopt;
    sort_key.remove_suffix(1);
    const auto text = sort_key.substr(sort_key.find('\0') + 1);
    return text.size() <= kPlainBytesMax ? std::optional{std::string{text}} : std::nullopt;
}

bool is_key(std::string_view member) { return member.empty() || member == kCollatedKey; }

bool is_items(std::string_view member) { return member.starts_with(kItemsPrefix); }

std::vector<std::string> sort_keys_of(const std::string& member, const std::string& key,
                                      const Json& record, const registers::Table& description) {
    if (is_key(member)) return {member.empty() ? key : sort_key_of_text(key)};
    if (!is_items(member))
        return {sort_key_of(record.find(member), description.type_of(member).kind)};
    std::vector<std::string> keys;
    append_item_keys(&record, std::string_view{member}.substr(kItemsPrefix.size()), keys);
    std::ranges::sort(keys);
    keys.erase(std::ranges::unique(keys).begin(), keys.end());
    return keys;
}

SortKeyRanges sort_keys_of_filter(const std::string& value, const registers::ValueType* kind,
                                  bool is_exact) {
    if (const auto key = sort_key_of_formatted(value, kind)) return {range_of_one_key(*key)};
    const auto first = sort_key_of_text(is_exact ? value : text::clean(value));
    SortKeyRanges ranges{is_exact ? range_of_one_key(first) : SortKeyRange{first, first + '\xff'}};
    if (const auto other = base::parse_json(value); other && (other->integer() || other->boolean()))
        ranges.push_back(range_of_one_key(sort_key_of(&*other)));
    return ranges;
}

SortKeyRanges sort_keys_of_empty() {
    return {range_of_one_key(sort_key_of_text("")), {"8", kAfterSortKeys}};
}

SortKeyRange sort_keys_like(const std::string& sort_key) {
    return {sort_key.substr(0, 1), std::string(1, static_cast<char>(sort_key.front() + 1))};
}

Json parse_members(std::string_view text, const registers::Table& description) {
    auto value = base::parse_json(text);
    if (!value) throw DamagedFile{"a record is not JSON"};
    return value->members() ? description.lineage.current_form(std::move(*value))
                            : Json::object({{"value", *value}});
}

namespace {

/// Reads the description parts that the file has.  A text is valid until the next call.
class StoredParts final : public contract::RecordView {
  public:
    explicit StoredParts(Database& database) : database_{database} {}

    [[nodiscard]] std::optional<std::string_view> get(
        const contract::RecordKey& key) const override {
        auto row = database_.query(
            "SELECT value FROM versions WHERE record = (SELECT records.id FROM collections JOIN "
            "records ON collection = collections.id WHERE name = ? AND key = ?) LIMIT 1",
            {key.collection, key.key});
        if (!row.next()) return std::nullopt;
        text_ = row.text(0);
        return text_;
    }

  private:
    Database& database_;
    mutable std::string text_;
};

}  // namespace

registers::SharedTable share_stored_table(Database& database, std::string_view record,
                                          const std::string& collection) {
    auto table = registers::share_earlier_table(record, collection, StoredParts{database});
    if (table->name.empty() && !base::parse_json(record)) throw DamagedFile{"a record is not JSON"};
    return table;
}

}  // namespace read_model
