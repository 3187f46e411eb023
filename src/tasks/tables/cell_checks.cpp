// SPDX-License-Identifier: Apache-2.0
#include "tables/cell_checks.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "text/spellings.hpp"

namespace tables {

namespace {

/// Two words that differ by one wrong, missing or moved letter have a variant in common.
std::vector<std::string> list_spelling_variants(const std::string& value) {
    const auto word = text::fold_name(value);
    std::vector<std::size_t> starts;  // of its characters
    for (std::size_t at = 0; at < word.size(); ++at)
        if ((word[at] & 0xc0) != 0x80) starts.push_back(at);
    if (starts.size() < 5 || starts.size() > 40 || word.find_first_of("0123456789") != word.npos)
        return {};
    starts.push_back(word.size());
    std::vector variants{word};
    for (std::size_t i = 1; i < starts.size(); ++i)
        variants.push_back(word.substr(0, starts[i - 1]) + word.substr(starts[i]));
    return variants;
}

}  // namespace

bool has_line_break(std::string_view cell) { return cell.contains('\n') || cell.contains('\r'); }

bool has_hidden_character(std::string_view cell, bool is_id) {
    constexpr std::array kInvisible{"\u00ad", "\u200b", "\u200e", "\u200f", "\u2060", "\ufeff"};
    const auto is_control = [](unsigned char c) { return c < ' ' && c != '\n' && c != '\r'; };
    return std::ranges::any_of(cell, is_control) ||
           (is_id && std::ranges::any_of(kInvisible, [cell](auto c) { return cell.contains(c); }));
}

bool is_spreadsheet_error(std::string_view cell) {
    constexpr std::array kErrors{"#N/A",   "#REF!",  "#VALUE!", "#DIV/0!", "#NAME?",
                                 "#NULL!", "#NUM!",  "#SPILL!", "#CALC!",  "#ERROR!",
                                 "#NV",    "#WERT!", "#BEZUG!", "#ZAHL!"};
    if (cell.starts_with("###")) return cell.find_first_not_of('#') == cell.npos;
    if (cell.starts_with("Err:"))  // LibreOffice
        return cell.size() == 7 && cell.find_first_not_of("0123456789", 4) == cell.npos;
    return std::ranges::count(kErrors, cell) > 0;
}

bool is_placeholder(std::string_view cell) {
    constexpr std::array kPlaceholders{"NULL", "null", "N/A", "n/a", "NaN", "\\N", "undefined"};
    return std::ranges::count(kPlaceholders, cell) > 0;
}

bool is_dash(std::string_view cell) {
    return cell == "-" || cell == "--" || cell == "–" || cell == "—";
}

bool has_only_digits(std::string_view cell) {
    return !cell.empty() && cell.find_first_not_of("0123456789") == cell.npos;
}

bool has_numeral(std::string_view cell) {
    return text::to_ascii_numerals(cell).find_first_of("0123456789") != std::string::npos;
}

bool is_word(const sheets::Cell& cell) {
    return cell.type == sheets::CellType::text && !has_numeral(cell.shown);
}

bool needs_digits(registers::Kind kind) {
    using registers::Kind;
    return kind == Kind::integer || kind == Kind::decimal || kind == Kind::date ||
           kind == Kind::time;
}

bool has_exponent(std::string_view cell) {
    const auto e = std::min(cell.find("E+"), cell.find("e+"));
    if (e == cell.npos || !has_only_digits(cell.substr(e + 2))) return false;
    if (e == 1) return has_only_digits(cell.substr(0, 1));
    return e > 2 && has_only_digits(cell.substr(0, 1)) && (cell[1] == '.' || cell[1] == ',') &&
           has_only_digits(cell.substr(2, e - 2));
}

bool has_any_exponent(std::string_view cell) {
    const auto e = cell.find_first_of("eE");
    if (e == cell.npos || e == 0 || cell.find_first_not_of("0123456789.,+-") != e) return false;
    const auto exponent = cell.substr(e + 1);
    return has_only_digits(
        exponent.substr(exponent.starts_with('+') || exponent.starts_with('-') ? 1 : 0));
}

bool is_formatted_number(std::string_view cell) {
    const auto mark = cell.find_last_of(".,");
    if (mark == cell.npos || mark == 0 || cell.find_first_not_of("0123456789.,") != cell.npos)
        return false;
    const auto end = cell.substr(mark + 1);
    const bool is_one_mark = cell.find_first_of(".,") == mark;
    return (is_one_mark && (end == "0" || end == "00")) ||
           (end.size() == 3 && cell.find_first_of(".,") <= 3 &&
            (cell[mark] == ',' || (mark > 4 && cell[mark - 4] == '.')));
}

void NumericIds::add(std::string_view id) {
    if (!has_only_digits(id)) return;
    ++counts_[id.size()];
    ++count_;
    if (id.starts_with("100")) round_sizes_.insert(id.size());
    if (id.starts_with("99")) full_sizes_.insert(id.size());
    if (id.size() > 1 && id[0] == '0') padded_sizes_.insert(id.size());
    if (id.size() > kSpreadsheetDigits && id.find_first_not_of('0', kSpreadsheetDigits) != id.npos)
        has_exact_long_id_ = true;
}

bool NumericIds::may_have_lost_zeros(std::string_view id) const {
    constexpr std::size_t kSizeMin = 5;  // shorter numbers are often counted from 1
    if (!has_only_digits(id) || id[0] == '0') return false;
    if (!padded_sizes_.empty())
        return !padded_sizes_.contains(id.size()) && id.size() < *padded_sizes_.rbegin();
    const auto [size, count] = *counts_.rbegin();
    if (round_sizes_.contains(size) && full_sizes_.contains(size - 1) &&
        counts_.begin()->first + 1 == size)
        return false;  // a running number has passed 9999
    return id.size() < size && size >= kSizeMin && counts_.begin()->first + 2 >= size &&
           count * 2 > count_;
}

bool NumericIds::may_be_rounded(std::string_view id) const {
    return !has_exact_long_id_ && id.size() > kSpreadsheetDigits && has_only_digits(id);
}

void Misspellings::add(const std::string& value) {
    if (counts_.size() <= kValuesMax) ++counts_[value];
}

std::map<std::string, std::string> Misspellings::find() const {
    std::map<std::string, std::string> meant;
    if (counts_.size() > kValuesMax) return meant;
    std::map<std::string, std::string> frequent;  // by variant
    for (const auto& [value, count] : counts_)
        if (count >= kFrequentMin)
            for (auto& variant : list_spelling_variants(value))
                frequent[std::move(variant)] = value;
    for (const auto& [value, count] : counts_)
        if (count == 1)
            for (const auto& variant : list_spelling_variants(value))
                if (const auto found = frequent.find(variant); found != frequent.end())
                    meant.emplace(value, found->second);
    return meant;
}

}  // namespace tables
