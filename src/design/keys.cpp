// SPDX-License-Identifier: Apache-2.0
#include "design/keys.hpp"

#include <algorithm>
#include <unordered_set>

#include "design/names.hpp"
#include "text/latin_name.hpp"

namespace design {

namespace {

constexpr std::size_t kKeyPartsMax = 3;

bool has_header_word(const std::string& header, std::initializer_list<const char*> words) {
    const auto name = '_' + text::to_latin_name(make_label(header)) + '_';
    return std::ranges::any_of(words, [&name](const char* word) { return name.contains(word); });
}

bool names_contact(const std::string& header) {
    return has_header_word(header, {"phone_", "telefon", "_tel_", "_mobile_", "_fax_", "_zip_",
                                    "_postal_", "_postcode_", "_plz_", "_iban_"});
}

bool names_identifier(const std::string& header) {
    return header == "#" || (!names_contact(header) &&
                             has_header_word(header, {"_id_", "_no_", "_nr_", "_number_", "nummer_",
                                                      "_nomer_", "_code_", "_key_", "_isbn_"}));
}

/// An amount or a yes tells rows apart only by chance.
bool may_be_key_part(const ColumnSurvey& column) {
    const bool is_amount = column.fits(Kind::decimal) && !column.fits(Kind::integer);
    return column.valid_keys == column.hashes.size() - column.errors && !is_amount &&
           !(column.fits(Kind::boolean) && column.has_truth_word);
}

}  // namespace

bool names_code(const std::string& header) {
    return names_contact(header) ||
           (names_identifier(header) && !has_header_word(header, {"_number_of_", "_no_of_"}));
}

std::vector<std::size_t> find_key(const SheetSurvey& sheet, const SheetChoices& choices) {
    std::vector<std::size_t> usable;
    for (std::size_t index = 0; index < sheet.columns.size(); ++index) {
        const auto chosen = choices.of(index);
        if (may_be_key_part(sheet.columns[index]) && !chosen.is_left_out &&
            chosen.is_public != false)
            usable.push_back(index);
    }
    std::vector<std::vector<std::size_t>> candidates;
    for (const auto index : usable)
        if (names_identifier(sheet.columns[index].header)) candidates.push_back({index});
    for (auto end = usable.begin();
         end != usable.end() && end - usable.begin() < std::ptrdiff_t{kKeyPartsMax};)
        candidates.emplace_back(usable.begin(), ++end);
    for (const auto index : usable) candidates.push_back({index});
    for (auto& key : candidates)
        if (count_key_faults(sheet, key) == 0) return std::move(key);
    return {};
}

std::size_t count_key_faults(const SheetSurvey& sheet, std::span<const std::size_t> key) {
    std::unordered_set<std::size_t> seen;
    for (std::size_t row = 0; row < sheet.rows; ++row) {
        std::size_t hash = 0;
        bool is_complete = true;
        for (const auto index : key) {
            const auto part = sheet.columns[index].hashes[row];
            is_complete = is_complete && part != 0;
            hash = hash * 1'000'003 + part;
        }
        if (is_complete) seen.insert(hash);
    }
    auto faults = sheet.rows - seen.size();
    for (const auto index : key)
        faults = std::max(faults, sheet.columns[index].filled - sheet.columns[index].valid_keys);
    return faults;
}

std::size_t count_references(const ColumnSurvey& column, std::span<const std::size_t> keys) {
    return static_cast<std::size_t>(std::ranges::count_if(column.hashes, [keys](std::size_t hash) {
        return hash != 0 && std::ranges::binary_search(keys, hash);
    }));
}

}  // namespace design
