// SPDX-License-Identifier: Apache-2.0
#include "tables/fields/local_numbers.hpp"

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <iterator>
#include <utility>

#include "sheets/cell_values.hpp"
#include "tables/cell_checks.hpp"
#include "tables/fields/currencies.hpp"
#include "text/normal_form.hpp"
#include "text/spellings.hpp"

namespace tables {

using text::read_local_number;

namespace {

constexpr std::size_t kNumberExamplesMax = 3;
constexpr std::string_view kNumberDigits = "0123456789";

std::string keep_digits(std::string_view cell) {
    std::string digits;
    std::ranges::copy_if(text::to_ascii_numerals(cell), std::back_inserter(digits),
                         [](char c) { return kNumberDigits.contains(c); });
    return digits;
}

std::string keep_significant_digits(std::string_view number) {
    auto digits = keep_digits(number);
    digits.erase(digits.find_last_not_of('0') + 1);
    return digits.erase(0, digits.find_first_not_of('0'));
}

/// Returns what a format shows besides the number, such as `kg`, `€` or `%`.
std::string find_unit(std::string_view shown) {
    auto unit = text::to_ascii_numerals(shown);
    if (has_any_exponent(unit)) return {};
    std::erase_if(unit, [](char c) { return std::string_view{"0123456789.,' +-()/"}.contains(c); });
    return unit;
}

/// Returns true for `105`, `101,102` and `101 102 103`, whose parts could each be a number.
bool has_full_groups(std::string_view cell) {
    for (std::size_t at = 0; at < cell.size(); at += 4)
        if (!has_only_digits(cell.substr(at, 3)) || cell[at] == '0' ||
            (at > 0 && cell[at - 1] != ',' && cell[at - 1] != ' '))
            return false;
    return cell.size() % 4 == 3;
}

bool is_greater(std::string_view digits, std::string_view other) {
    return std::pair{digits.size(), digits} > std::pair{other.size(), other};
}

std::string remove_percent_sign(std::string_view cell) {
    return text::clean(cell.substr(0, cell.size() - 1));
}

/// Whether the digits of a cell, without their sign and unit, are so near to a number.
bool shows_about(const sheets::Cell& cell, double number, double distance) {
    const auto shown = text::to_ascii_numerals(cell.shown);
    const auto first = std::min(shown.find_first_of(kNumberDigits), shown.size());
    const auto figure = shown.substr(first, shown.find_last_of(kNumberDigits) + 1 - first);
    const auto is_near = [&](DecimalMark mark) {
        const auto read = read_local_number(figure, mark);
        return read && std::abs(std::strtod(read->c_str(), nullptr) - std::abs(number)) <= distance;
    };
    return is_near(DecimalMark::point) || is_near(DecimalMark::comma);
}

}  // namespace

bool is_percentage(const sheets::Cell& cell) {
    if (!cell.shown.contains('%')) return false;
    // The format 0"%" only appends the sign.
    if (cell.type == sheets::CellType::number)
        return shows_about(cell, std::strtod(std::string{cell.value}.c_str(), nullptr) * 100,
                           0.501);
    const auto clean = text::clean(cell.shown);
    if (cell.type != sheets::CellType::text || !clean.ends_with('%')) return false;
    const auto figure = remove_percent_sign(clean);
    return keep_digits(figure).size() <= kSpreadsheetDigits &&
           (read_local_number(figure, DecimalMark::point) ||
            read_local_number(figure, DecimalMark::comma));
}

void NumberColumn::add(const sheets::Cell& cell, std::string_view clean) {
    const bool is_percent = is_percentage(cell);
    has_percentage_ = has_percentage_ || is_percent;
    if (cell.type == sheets::CellType::text) {
        if (currency_.empty())
            if (const auto amount = split_amount(clean); read(amount.figure))
                currency_ = amount.currency;
        return add_text(is_percent ? remove_percent_sign(clean) : remove_own_currency(clean));
    }
    if (cell.type != sheets::CellType::number) return;
    if (unit_.empty()) unit_ = find_unit(clean);
    const auto decimals = count_shown_decimals(clean, cell.value);
    if (const auto point = cell.value.find('.');
        point != std::string_view::npos && point + 1 + decimals > cell.value.size()) {
        auto& most = shown_decimals_[std::string{cell.value}];
        most = std::max(most, decimals);
    }
}

std::string NumberColumn::remove_own_currency(std::string_view clean) const {
    if (currency_.empty()) return std::string{clean};
    auto amount = split_amount(clean);
    return is_same_currency(amount.currency, currency_) ? std::move(amount.figure)
                                                        : std::string{clean};
}

void NumberColumn::add_text(std::string_view cell) {
    const auto with_point = read_local_number(cell, DecimalMark::point);
    const auto with_comma = read_local_number(cell, DecimalMark::comma);
    ++texts_;
    if (has_full_groups(cell))
        has_three_digits_ = has_three_digits_ || cell.size() == 3;
    else if (with_point && cell.find_first_of(", ") != cell.npos)
        has_thousands_ = true;
    if (has_only_digits(cell)) {
        ++whole_texts_;
        if (is_greater(cell, greatest_whole_)) greatest_whole_ = cell;
    }
    for (std::size_t mark = 0; const auto* number : {&with_point, &with_comma}) {
        auto& padded = padded_decimals_.at(mark++);
        if (*number && (*number)->contains('.') && cell.ends_with('0'))
            padded = std::max(padded, count_shown_decimals(cell, **number));
    }
    if (with_point == with_comma) return;
    if (!with_point || !with_comma)
        is_needed_[with_point ? 0 : 1] = true;
    else if (ambiguous_.size() < kNumberExamplesMax && !std::ranges::contains(ambiguous_, cell))
        ambiguous_.emplace_back(cell);
}

std::optional<DecimalMark> NumberColumn::find_mark() const {
    if (chosen_ || is_needed_[0] == is_needed_[1]) return chosen_;
    return is_needed_[0] ? DecimalMark::point : DecimalMark::comma;
}

std::vector<Question::Choice> NumberColumn::list_choices() const {
    if (ambiguous_.empty() || find_mark()) return {};
    std::vector<Question::Choice> choices;
    for (const auto mark : {DecimalMark::point, DecimalMark::comma}) {
        choices.push_back({std::string{kDecimalMarkNames[static_cast<std::size_t>(mark)]}});
        for (const auto& cell : ambiguous_)
            choices.back().examples.push_back(cell + " = " + *read_local_number(cell, mark));
    }
    return choices;
}

bool has_leading_zero(std::string_view cell) {
    const auto first = cell.find_first_of(kNumberDigits);
    return first != cell.npos && cell[first] == '0' &&
           cell.find_first_of(kNumberDigits, first + 1) == first + 1;
}

std::optional<std::string> NumberColumn::read(std::string_view cell) const {
    auto with_point = read_local_number(cell, DecimalMark::point);
    auto with_comma = read_local_number(cell, DecimalMark::comma);
    if (!with_point || (with_comma && find_mark() == DecimalMark::comma)) return with_comma;
    return with_point;
}

std::optional<std::string> NumberColumn::read_cell(const sheets::Cell& cell,
                                                   std::string_view clean) const {
    const bool is_text = cell.type != sheets::CellType::number;
    if (!is_percentage(cell))
        return is_text ? read(remove_own_currency(clean)) : std::string{cell.value};
    auto number = is_text ? read(remove_percent_sign(clean)) : std::string{cell.value};
    if (!number || is_text == counts_percent_) return number;
    return sheets::Decimal::parse(*number + (is_text ? "e-2" : "e2"))
        .transform(&sheets::Decimal::to_plain);
}

std::optional<Doubt> NumberColumn::find_doubt(const sheets::Cell& cell,
                                              std::string_view written) const {
    const bool is_text = cell.type == sheets::CellType::text;
    const auto clean = is_text ? remove_own_currency(written) : std::string{written};
    const bool has_currency = clean != written;
    const auto unit = is_text ? "" : find_unit(clean);
    if (unit.contains('%') || is_percentage(cell))
        return counts_percent_ ? std::nullopt : std::optional{Doubt::percent};
    if (counts_percent_ && has_percentage_ && read_cell(cell, clean) != "0")
        return Doubt::other_unit;
    if (!unit.empty() && unit != unit_) return Doubt::other_unit;
    // An amount is no list and no version.
    if (has_currency)
        return unit_.empty() || is_same_currency(unit_, currency_)
                   ? std::nullopt
                   : std::optional{Doubt::other_unit};
    if (cell.type == sheets::CellType::number && has_leading_zero(clean)) return Doubt::shown_code;
    if (is_text && has_three_digits_ && !has_thousands_ && clean.size() > 3 &&
        has_full_groups(clean))
        return Doubt::list;
    const auto number = is_text ? read(clean).value_or("") : std::string{cell.value};
    if (!number.contains('.')) return std::nullopt;
    const auto others =
        is_text ? padded_decimals_[number == read_local_number(clean, DecimalMark::point) ? 0 : 1]
        : shown_decimals_.contains(number) ? shown_decimals_.at(number)
                                           : 0;
    if (count_shown_decimals(clean, number) < others) return Doubt::last_zero;
    if (is_text && may_be_list(clean)) return Doubt::list;
    return std::nullopt;
}

/// Most cells are whole numbers, and the two parts of this one could be such numbers.
bool NumberColumn::may_be_list(std::string_view cell) const {
    const auto could_be_item = [this](std::string_view part) {
        return has_only_digits(part) && part[0] != '0' && !is_greater(part, greatest_whole_);
    };
    const auto comma = cell.find(',');
    return chosen_ != DecimalMark::comma && whole_texts_ * 2 >= texts_ && comma != cell.npos &&
           could_be_item(cell.substr(0, comma)) && could_be_item(cell.substr(comma + 1));
}

std::string write_exact_text(const sheets::Cell& cell) {
    using enum sheets::CellType;
    if (cell.type == date || cell.type == time) return std::string{cell.value};
    if (cell.type != number ||
        keep_digits(cell.shown).contains(keep_significant_digits(cell.value)))
        return std::string{cell.shown};
    if (keep_digits(cell.shown).empty() && !text::clean(cell.shown).empty() && cell.value == "1")
        return std::string{cell.shown};  // a format such as "Yes";;"No"
    // A format can also scale the number, as in `12%` or `1.2 k`.  Its unit would then be wrong.
    const auto unit = find_unit(cell.shown);
    const auto whole = std::string{cell.value.substr(0, cell.value.find('.'))};
    const bool keeps_unit = !unit.empty() && !unit.contains('%') &&
                            shows_about(cell, std::strtod(whole.c_str(), nullptr), 1);
    return std::string{cell.value} + (keeps_unit ? ' ' + unit : "");
}

std::size_t count_decimals(std::string_view number) {
    return number.contains('.') ? number.size() - number.find('.') - 1 : 0;
}

/// It works on the digits, because a text can have more of them than sheets::Decimal keeps.
std::string round_number(std::string number, std::size_t decimals) {
    if (count_decimals(number) <= decimals) return number;
    number.insert(number.starts_with('-') ? 1 : 0, "0");  // for the carry
    auto at = number.find('.') + 1 + decimals;
    bool carries = number[at] >= '5';
    number.resize(at);
    while (carries) {
        char& digit = number[--at];
        if (digit == '.') continue;
        carries = digit == '9';
        digit = carries ? '0' : static_cast<char>(digit + 1);
    }
    return read_local_number(number, DecimalMark::point).value_or(number);
}

std::size_t count_shown_decimals(std::string_view shown, std::string_view number) {
    auto whole_digits = keep_digits(number.substr(0, number.find('.'))).size();
    for (; whole_digits > 0 && !shown.empty(); shown.remove_prefix(1))
        if (kNumberDigits.contains(shown[0])) --whole_digits;
    if (!shown.starts_with('.') && !shown.starts_with(',')) return 0;
    return std::min(shown.find_first_not_of(kNumberDigits, 1), shown.size()) - 1;
}

}  // namespace tables
