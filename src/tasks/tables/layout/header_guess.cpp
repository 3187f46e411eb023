// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/header_guess.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <vector>

#include "tables/layout/total_words.hpp"
#include "text/spellings.hpp"

namespace tables {

namespace {

constexpr std::size_t kRowsBelowHeaderMax = 60;
constexpr std::size_t kNameBytesMax = 80;
constexpr std::array kUsualNames{"name",   "nom",  "title", "type",    "description", "category",
                                 "status", "note", "item",  "address", "date"};

struct HeaderEvidence {
    int names = 0;
    int values = 0;  // cells that look like those below them

    [[nodiscard]] int weigh() const { return names - values; }
};

/// A line such as `Date:,2027-03-01` counts as one cell.
std::size_t measure_width(const Grid& grid, sheets::Row row) {
    const auto filled = grid.list_filled(row);
    const bool is_pair = filled.size() == 2 && row[filled[0]].shown.ends_with(':') &&
                         !row[filled[1]].shown.ends_with(':');
    return is_pair ? 1 : filled.size();
}

/// Years, or the days of a month, can name columns of numbers.
bool has_counting_numbers(const Grid& grid, sheets::Row row) {
    std::vector<double> numbers;
    for (const auto column : grid.list_filled(row))
        if (find_look(row[column]) == CellLook::number)
            numbers.push_back(read_figure(row[column], DecimalMark::point));
    std::map<double, std::size_t> differences;
    for (std::size_t at = 1; at < numbers.size(); ++at)
        ++differences[numbers[at] - numbers[at - 1]];
    const auto steps = std::max(differences[1], differences[-1]);
    const bool are_years = !numbers.empty() && numbers[0] > 1900 && numbers[0] < 2100;
    return steps >= (are_years ? 1U : 3U) && (steps + 1) * 4 > numbers.size() * 3;
}

/// Returns true for `Address1`.
bool is_numbered_name(std::string_view code) {
    return outline_text(code).ends_with('0') && outline_text(code).size() <= 4;
}

HeaderEvidence compare_with_columns(const Grid& grid, sheets::Row row,
                                    const std::vector<UsualCell>& usual) {
    HeaderEvidence evidence;
    // After an id, the marks of a record count up only by chance.
    const auto& lead = usual[grid.begin];
    const bool has_id = lead.look != CellLook::number && lead.confirms(row[grid.begin]);
    const bool counts = !has_id && has_counting_numbers(grid, row);
    for (const auto column : grid.list_filled(row)) {
        const auto cell = row[column];
        const auto look = find_look(cell);
        if (!usual[column].is_typed() || look == CellLook::any) continue;
        const bool is_value =
            usual[column].confirms(cell) && !(look == CellLook::number && counts) &&
            (look != CellLook::code || usual[column].count_outline(cell.shown) > 0 ||
             !is_numbered_name(cell.shown));
        ++(is_value ? evidence.values : evidence.names);
    }
    return evidence;
}

/// In a table of texts, only a value that returns, a long sentence or a full name shows that a row
/// is a record.
bool has_texts_of_records(const Grid& grid, sheets::Row row, const std::vector<UsualCell>& usual) {
    bool has_full_name = false;
    bool has_same_outlines = true;
    for (const auto column : grid.list_filled(row)) {
        const auto shown = row[column].shown;
        if (usual[column].values.contains(shown) ||
            (shown.size() > kNameBytesMax && shown.ends_with('.')))
            return true;
        const auto alike = usual[column].count_outline(shown);
        if (alike > 1 && outline_text(shown) == "Aa Aa") has_full_name = true;
        if (alike == 0 && !usual[column].is_typed()) has_same_outlines = false;
    }
    return has_full_name && has_same_outlines;
}

/// A title has fewer cells than the rows of the table.
std::size_t find_first_wide_row(const Grid& grid) {
    std::vector<std::size_t> widths;
    for (const auto row : grid.slice(0, kTitleRowsMax).rows)
        widths.push_back(measure_width(grid, row));
    auto sorted = widths;
    std::erase(sorted, 1);
    std::ranges::sort(sorted);
    const auto usual = sorted.empty() ? 0 : sorted[(sorted.size() - 1) * 3 / 4];
    const auto found =
        std::ranges::find_if(widths, [usual](auto width) { return width * 2 > usual; });
    return found == widths.end() ? 0 : static_cast<std::size_t>(found - widths.begin());
}

}  // namespace

HeaderGuess guess_header(const Grid& grid) {
    const auto wide = find_first_wide_row(grid);
    auto usual = learn_usual_row(grid.slice(wide + 1, kRowsBelowHeaderMax));
    auto best = wide;
    auto evidence = compare_with_columns(grid, grid.rows[best], usual);
    int records = 0;  // that follow each other
    for (std::size_t index = 0;
         index + 1 < std::min(grid.rows.size(), kTitleRowsMax) && records < 2; ++index) {
        const auto other = compare_with_columns(grid, grid.rows[index], usual);
        const auto width = measure_width(grid, grid.rows[index]);
        const auto best_width = measure_width(grid, grid.rows[best]);
        records = index >= wide && other.weigh() < 0 && width * 2 > best_width ? records + 1 : 0;
        const bool is_better = other.weigh() > std::max(evidence.weigh(), 0) && width > 1 &&
                               (width > best_width || (evidence.weigh() <= 0 && other.values == 0));
        if (!is_better) continue;
        best = index;
        evidence = other;
    }
    const auto row = grid.rows[best];
    if (best != wide) usual = learn_usual_row(grid.slice(best + 1, kRowsBelowHeaderMax));
    evidence = compare_with_columns(grid, row, usual);
    const bool is_doubtful =
        evidence.values > 0
            ? evidence.weigh() <= 0
            : (evidence.names == 0 || has_lower_case_names(grid, row, usual)) &&
                  !has_usual_name(grid, row) && has_texts_of_records(grid, row, usual);
    return {best, evidence.names, is_doubtful};
}

bool is_usual_name(std::string_view cell) {
    return std::ranges::contains(kUsualNames, text::fold_name(cell));
}

bool has_usual_name(const Grid& grid, sheets::Row row) {
    return std::ranges::any_of(grid.list_filled(row), [&](std::size_t column) {
        const auto name = text::fold_name(row[column].shown);
        return std::ranges::any_of(kUsualNames, [&](const char* word) {
            return name.starts_with(word) || name.ends_with(word);
        });
    });
}

bool numbers_columns(const Grid& grid, sheets::Row row) {
    constexpr std::size_t kNumberedColumnsMin = 3;
    std::size_t count = 0;
    for (auto column = grid.begin; column < std::min(grid.end, row.size()); ++column) {
        const auto shown = row[column].shown;
        const auto first = shown.find_first_not_of("(-");
        if (first == std::string_view::npos) continue;
        // A column can explain itself, as in `5=3x4`.
        if (shown.substr(first, shown.find_first_of(" )-=", first) - first) !=
                std::to_string(++count) &&
            shown != std::to_string(count) + '.' &&
            (count > 26 || shown != std::string(1, static_cast<char>('A' + count - 1))))
            return false;
    }
    return count >= kNumberedColumnsMin;
}

bool has_lower_case_names(const Grid& grid, sheets::Row row, const std::vector<UsualCell>& usual) {
    const auto filled = grid.list_filled(row);
    const auto is_lower = [row](std::size_t column) {
        return outline_text(row[column].shown).starts_with('a');
    };
    return !is_lower(filled[0]) && std::ranges::all_of(filled, [&](auto column) {
        return !usual[column].is_typed() || is_lower(column);
    });
}

bool repeats_names(const Grid& grid, sheets::Row row, sheets::Row header) {
    std::size_t same = 0;
    std::size_t filled = 0;
    bool has_name = false;
    for (auto column = grid.begin; column < std::min(grid.end, row.size()); ++column) {
        const auto shown = row[column].shown;
        if (!shown.empty()) ++filled;
        if (shown.empty() || shown != header[column].shown) continue;
        ++same;
        if (find_look(row[column]) != CellLook::number) has_name = true;
    }
    return has_name && same * 3 > filled * 2;
}

}  // namespace tables
