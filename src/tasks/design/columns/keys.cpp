// SPDX-License-Identifier: Apache-2.0
#include "design/columns/keys.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <unordered_map>

#include "design/names.hpp"
#include "text/latin_name.hpp"

namespace design {

namespace {

constexpr std::size_t kKeyPartsMax = 3;
constexpr std::size_t kCodeDigitsMin = 5;
constexpr std::array kContactWords{"phone_", "telefon_", "telefonn",   "_tel_", "_mobile_", "_fax_",
                                   "_zip_",  "_postal_", "_postcode_", "_plz_", "_iban_"};
/// 1.1 and 1.12 are no amounts in such a column.
constexpr std::array kOutlineWords{"_version_",   "_release_", "_section_",
                                   "_clause_",    "_chapter_", "_paragraph_",
                                   "_abschnitt_", "_kapitel_", "_absatz_"};
constexpr std::array kIdentifierWords{"_id_",    "_no_",   "_nr_",  "_number_", "nummer_",
                                      "_nomer_", "_code_", "_key_", "_isbn_"};

/// The last word of a header says what the column has, as in `Door key` and `Key deposit`.  Another
/// word counts unless the cells look like amounts.
bool has_header_word(const ColumnSurvey& column, std::span<const char* const> words) {
    const auto label = make_label(column.header);
    const auto name = '_' + text::to_latin_name(label.substr(0, label.find(" ("))) + '_';
    const bool has_amounts = name.contains("_number_of_") || name.contains("_no_of_") ||
                             (column.count(Kind::decimal) * 2 > column.filled &&
                              (column.decimals > 0 || column.longest < kCodeDigitsMin));
    return std::ranges::any_of(words, [&](const char* word) {
        return has_amounts ? name.ends_with(word) : name.contains(word);
    });
}

bool has_identifiers(const ColumnSurvey& column) {
    return column.header == "#" ||
           (!has_contacts(column) && has_header_word(column, kIdentifierWords));
}

bool allows_key(const ColumnChoices& chosen) {
    return !chosen.is_left_out && chosen.is_public != false;
}

/// An amount or a yes tells rows apart only by chance.
bool may_be_key_part(const ColumnSurvey& column) {
    const bool is_amount = column.fits(Kind::decimal) && !column.fits(Kind::integer);
    return column.count(Kind::ref) == column.hashes.size() - column.errors && !is_amount &&
           !(column.fits(Kind::boolean) && column.has_truth_word);
}

}  // namespace

bool has_contacts(const ColumnSurvey& column) { return has_header_word(column, kContactWords); }

bool has_codes(const ColumnSurvey& column) {
    return column.has_code || has_contacts(column) || has_identifiers(column) ||
           (column.decimals > 0 && has_header_word(column, kOutlineWords));
}

std::vector<std::size_t> find_key(const SheetSurvey& sheet, const SheetChoices& choices) {
    std::vector<std::size_t> usable;
    for (std::size_t index = 0; index + sheet.link_columns < sheet.columns.size(); ++index)
        if (may_be_key_part(sheet.columns[index]) && allows_key(choices.of(index)))
            usable.push_back(index);
    std::vector<std::vector<std::size_t>> candidates;
    for (const auto index : usable)
        if (has_identifiers(sheet.columns[index])) candidates.push_back({index});
    for (auto end = usable.begin();
         end != usable.end() && end - usable.begin() < std::ptrdiff_t{kKeyPartsMax};)
        candidates.emplace_back(usable.begin(), ++end);
    for (const auto index : usable) candidates.push_back({index});
    for (auto& key : candidates)
        if (find_key_faults(sheet, key).count == 0) return std::move(key);
    return {};
}

bool tells_rows_apart(const SheetSurvey& sheet, const SheetChoices& choices, std::size_t column) {
    return column + sheet.link_columns < sheet.columns.size() &&
           may_be_key_part(sheet.columns[column]) && allows_key(choices.of(column)) &&
           find_key_faults(sheet, {&column, 1}).count == 0;
}

KeyFaults find_key_faults(const SheetSurvey& sheet, std::span<const std::size_t> key) {
    KeyFaults faults;
    std::unordered_map<std::size_t, int> seen;
    for (std::size_t row = 0; row < sheet.rows; ++row) {
        std::size_t hash = 0;
        bool is_valid = true;
        for (const auto index : key) {
            const auto& column = sheet.columns[index];
            is_valid = is_valid && !column.is_blank(row) && !column.is_misfit(row, Kind::ref);
            hash = hash * 1'000'003 + column.hashes[row];
        }
        const int number = sheet.row_numbers[row];
        if (is_valid && seen.try_emplace(hash, number).second) continue;
        if (++faults.count == 1) faults = {1, number, is_valid ? seen.at(hash) : 0};
    }
    return faults;
}

std::optional<std::size_t> find_missed_key(const SheetSurvey& sheet, const SheetChoices& choices,
                                           bool has_other_key) {
    auto named = std::ranges::find_if(sheet.columns, has_identifiers);
    if (named == sheet.columns.end())
        named = std::ranges::find_if(sheet.columns, [](const ColumnSurvey& column) {
            return column.series && column.lettered_codes > 0 &&
                   select_hashes(column, false).size() * 2 > column.filled;
        });
    const bool is_named = named != sheet.columns.end();
    if (!is_named && (has_other_key || sheet.columns.empty())) return std::nullopt;
    const std::size_t index =
        is_named ? static_cast<std::size_t>(named - sheet.columns.begin()) : 0;
    if (sheet.columns[index].filled == 0) return std::nullopt;
    const auto faults = find_key_faults(sheet, {&index, 1}).count;
    // A column with many repeated values was not meant as the key.
    const bool is_meant = !has_other_key || faults == 1 || faults * 4 <= sheet.rows;
    if (faults == 0 || !is_meant || !allows_key(choices.of(index))) return std::nullopt;
    return index;
}

std::vector<std::size_t> select_hashes(const ColumnSurvey& column, bool are_repeated) {
    std::map<std::size_t, std::size_t> counts;
    for (const auto hash : column.hashes) ++counts[hash];
    std::vector<std::size_t> hashes;
    for (const auto& [hash, count] : counts)
        if (hash != 0 && (count > 1) == are_repeated) hashes.push_back(hash);
    return hashes;
}

std::size_t count_references(const ColumnSurvey& column, std::span<const std::size_t> keys) {
    return static_cast<std::size_t>(std::ranges::count_if(column.hashes, [keys](std::size_t hash) {
        return hash != 0 && std::ranges::binary_search(keys, hash);
    }));
}

}  // namespace design
