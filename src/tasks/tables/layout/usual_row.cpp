// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/usual_row.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "tables/cell_checks.hpp"
#include "tables/fields/currencies.hpp"
#include "tables/layout/total_words.hpp"
#include "text/normal_form.hpp"

namespace tables {

namespace {

constexpr std::size_t kLearnedRowsMax = 500;
constexpr std::size_t kOutlineBytesMax = 40;

bool is_plain_digit(char c) { return c >= '0' && c <= '9'; }

CellLook find_text_look(std::string_view shown) {
    constexpr auto kNone = std::string_view::npos;
    if (is_spreadsheet_error(shown) || is_placeholder(shown) || is_dash(shown))
        return CellLook::any;
    if (shown.find_first_not_of("-=_`?*./") == kNone)
        return shown.size() > 2 && shown[0] != '?' ? CellLook::remark : CellLook::any;
    const auto amount = split_amount(shown);
    const std::string_view figure = amount.figure;
    const auto end =
        std::min(figure.find_first_not_of("0123456789.,'+-/:() \u00a0"), figure.size());
    const auto digits = figure.substr(0, end);
    const auto unit = figure.substr(end);
    const bool is_unit = unit.empty() || unit == "%" || (digits.ends_with(' ') && unit.size() <= 3);
    if (is_unit && std::ranges::any_of(digits, is_plain_digit)) {
        const bool has_parts = digits.find_first_of("-/:", 1) != kNone;
        return has_parts || std::ranges::count(digits, '.') == 2 ? CellLook::date
                                                                 : CellLook::number;
    }
    const bool is_enclosed = std::string_view{"(["}.contains(shown.front()) &&
                             std::string_view{")]"}.contains(shown.back());

    const bool is_code = !shown.contains(' ') && shown.find_first_of("0123456789@") != kNone;
    if (is_enclosed || (!is_code && begins_like_remark(shown))) return CellLook::remark;
    return is_code ? CellLook::code : CellLook::words;
}

/// Prepared rows, which have only formulas and a number, can be far more than the records.  The
/// rows after the last empty one are often a calculation.
std::vector<sheets::Row> choose_learned_rows(const Grid& grid) {
    auto end = grid.rows.size();
    for (auto index = std::max<std::size_t>((end + 1) / 2, 2); index < grid.rows.size(); ++index)
        if (grid.follows_empty_row(index)) end = index;
    std::vector<sheets::Row> rows;
    for (const auto row : grid.rows.first(end)) {
        int entered = 0;
        for (auto column = grid.begin; column < std::min(grid.end, row.size()) && entered < 2;
             ++column)
            if (row[column].is_entered()) ++entered;
        if (entered == 2) rows.push_back(row);
    }
    if (rows.empty())
        std::ranges::copy_if(grid.rows.first(end), std::back_inserter(rows),
                             [&grid](auto row) { return grid.list_filled(row).size() > 1; });
    if (rows.empty()) std::ranges::copy(grid.rows.first(end), std::back_inserter(rows));
    std::vector<std::pair<std::size_t, sheets::Row>> sample;
    for (std::size_t at = 0; at < rows.size(); at += (rows.size() / kLearnedRowsMax) + 1)
        sample.emplace_back(grid.list_filled(rows[at]).size(), rows[at]);
    std::ranges::sort(sample, {}, [](const auto& one) { return one.first; });
    rows.clear();
    for (const auto& [filled, row] : sample)
        if (filled >= sample[sample.size() / 2].first) rows.push_back(row);
    return rows;
}

UsualCell learn_usual_cell(std::span<const sheets::Row> rows, std::size_t column) {
    using enum sheets::CellOrigin;
    UsualCell usual;
    std::map<CellLook, std::size_t> looks;
    std::map<sheets::CellOrigin, std::size_t> origins;
    for (const auto row : rows) {
        const auto cell = row[column];
        const auto look = find_look(cell);
        if (look == CellLook::blank) continue;
        ++usual.count;
        ++looks[look];
        ++origins[cell.origin];
        ++usual.outlines[outline_text(cell.shown)];
        ++usual.values[cell.shown];
    }
    if (usual.count == 0) return usual;
    usual.look = CellLook::any;
    const auto known = usual.count - std::exchange(looks[CellLook::any], 0);
    for (const auto& [look, count] : looks)
        if (count * 3 >= known * 2) usual.look = look;
    usual.is_filled = usual.count * 4 >= rows.size() * 3;
    const auto summaries = origins[total] + origins[summary];
    usual.is_computed = (origins[formula] + summaries) * 2 > usual.count;
    usual.is_summary = summaries > 1 && summaries * 2 > rows.size();
    return usual;
}

}  // namespace

CellLook find_look(const sheets::Cell& cell) {
    if (cell.shown.empty()) return CellLook::blank;
    switch (cell.type) {
        case sheets::CellType::number: return CellLook::number;
        case sheets::CellType::date:
        case sheets::CellType::time: return CellLook::date;
        case sheets::CellType::boolean:
        case sheets::CellType::error: return CellLook::any;
        case sheets::CellType::formula: return CellLook::blank;
        case sheets::CellType::text: break;
    }
    const auto clean = text::clean(cell.shown);
    return clean.empty() ? CellLook::blank : find_text_look(clean);
}

std::string outline_text(std::string_view text) {
    std::string outline;
    for (const char c : text) {
        const bool begins_word = outline.empty() || outline.back() == ' ';
        const bool is_foreign = static_cast<unsigned char>(c) >= 0x80;
        char sign = is_plain_digit(c) ? '0' : c;
        if ((c >= 'a' && c <= 'z') || is_foreign) sign = 'a';
        if ((c >= 'A' && c <= 'Z') || (is_foreign && begins_word)) sign = 'A';
        // `Jean-Luc McKay` and `Ida van Dam` are names like `Ann Lee`.
        if (outline.ends_with('a') && (sign == 'A' || sign == '-')) continue;
        if (outline == "Aa a " && sign == 'A') outline = "Aa ";
        if (!outline.ends_with(sign)) outline += sign;
        if (outline.size() == kOutlineBytesMax) break;
    }
    if (outline.ends_with(' ')) outline.pop_back();
    return outline;
}

Grid Grid::slice(std::size_t first, std::size_t count) const {
    const auto rest = rows.subspan(std::min(first, rows.size()));
    return {rest.first(std::min(count, rest.size())), begin, end};
}

std::vector<std::size_t> Grid::list_filled(sheets::Row row) const {
    std::vector<std::size_t> columns;
    for (auto column = begin; column < std::min(end, row.size()); ++column)
        if (const auto shown = row[column].shown;
            !shown.empty() && ((shown[0] > ' ' && shown[0] <= '~') || !text::clean(shown).empty()))
            columns.push_back(column);
    return columns;
}

bool Grid::follows_empty_row(std::size_t index) const {
    return index > 0 && rows[index - 1].number() + 1 < rows[index].number();
}

bool UsualCell::is_typed() const {
    return look == CellLook::code || look == CellLook::number || look == CellLook::date;
}

bool UsualCell::confirms(const sheets::Cell& cell) const {
    return is_typed() && find_look(cell) == look;
}

bool UsualCell::contradicts(CellLook other) const {
    using enum CellLook;
    if (other == look || look == blank || look == remark) return false;
    if (other == remark) return true;
    return other == words ? is_typed() : look == words && (other == number || other == date);
}

std::size_t UsualCell::count_outline(std::string_view text) const {
    const auto found = outlines.find(outline_text(text));
    return found == outlines.end() ? 0 : found->second;
}

bool UsualCell::resembles_phrase(std::string_view text) const {
    return text.contains(' ') && count_outline(text) * 2 > count;
}

std::vector<UsualCell> learn_usual_row(const Grid& grid) {
    const auto rows = choose_learned_rows(grid);
    std::vector<UsualCell> usual(grid.end);
    for (auto column = grid.begin; column < grid.end; ++column)
        usual[column] = learn_usual_cell(rows, column);
    return usual;
}

}  // namespace tables
