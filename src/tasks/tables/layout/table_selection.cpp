// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/table_selection.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cstdint>
#include <map>
#include <optional>
#include <ranges>
#include <utility>

#include "tables/layout/odd_rows.hpp"
#include "tables/layout/sheet_header.hpp"
#include "text/normal_form.hpp"

namespace tables {

namespace {

using base::Json;

[[noreturn]] void refuse_selection(const char* option, std::string_view value,
                                   std::string message) {
    throw ImportError{{"bad_choice", std::move(message),
                       Json::object({{"option", option}, {"value", std::string{value}}})}};
}

/// Returns 0 unless the text is the number of a row.
int parse_row_number(std::string_view text) {
    while (text.starts_with(' ')) text.remove_prefix(1);
    while (text.ends_with(' ')) text.remove_suffix(1);
    std::uint64_t number = 0;
    const bool is_whole = std::from_chars(text.begin(), text.end(), number).ptr == text.end();
    return is_whole && number <= sheets::kRowNumberMax ? static_cast<int>(number) : 0;
}

/// Cuts a long list, and has a space after each comma.
std::string describe_row_list(const std::set<int>& rows) {
    constexpr std::size_t kBytesMax = 300;
    std::string text;
    for (const char c : write_row_list(rows)) {
        if (c == ',' && text.size() > kBytesMax)
            return fmt::format("{}, … ({})", text, rows.size());
        text += c == ',' ? ", " : std::string{c};
    }
    return text;
}

/// If rows were inserted since the option was written, it names a record instead of a total.
std::vector<RowNote> describe_omitted_rows(const sheets::Sheet& sheet, const Area& area,
                                           const std::set<int>& omitted,
                                           const ImportChoices& choices) {
    const auto header =
        choices.lacks_header || area.rows.empty() ? std::nullopt : std::optional{area.rows[0]};
    std::set<int> records;
    std::set<int> others;
    for (const auto& odd :
         find_odd_rows(area.grid().slice(header ? 1 : 0), header, sheet.merged_rows))
        if (omitted.contains(odd.row.number())) others.insert(odd.row.number());
    for (const auto row : area.rows)
        if (omitted.contains(row.number()) && !others.contains(row.number()))
            records.insert(row.number());
    std::vector<RowNote> notes;
    note_rows(others, "omitted_rows", "These rows are left out, as chosen", notes);
    note_rows(records, "omitted_records",
              "These rows look like records, but --omit-rows leaves them out", notes);
    return notes;
}

/// In CSV, a cell beyond the end of the header gets no name, because a stray separator may have
/// moved it.
sheets::Rows name_last_columns(const sheets::Sheet& sheet, const ImportChoices& choices) {
    const Area area{sheet.rows, kWholeSheet};
    const auto found = choices.header_row == 0
                           ? area.rows.begin()
                           : std::ranges::find(area.rows, choices.header_row, &sheets::Row::number);
    sheets::Rows rows;
    for (auto row = area.rows.begin(); row != area.rows.end(); ++row) {
        if (row == found) {
            auto names =
                choices.lacks_header ? std::vector<std::string>{} : list_column_names(*row);
            const auto end =
                std::min(area.grid().end,
                         sheet.format == sheets::Format::csv ? row->size() : sheets::kColumnsMax);
            while (names.size() < end)
                names.push_back(
                    area.columns[names.size()] ? fmt::format("Column {}", names.size() + 1) : "");
            const int number = row->number() - (choices.lacks_header ? 1 : 0);
            for (std::size_t column = 0; column < names.size(); ++column)
                rows.add_cell(number, column, {names[column], names[column]});
            rows.end_row(number, row->size(), false);
        }
        if (row != found || choices.lacks_header) copy_row(rows, area.grid(), *row);
    }
    return rows;
}

/// Removes the headings from the area, and returns their texts by their rows.
std::map<int, std::string> take_headings(Area& area, const std::set<int>& rows) {
    std::map<int, std::string> headings;
    for (const auto row : area.rows)
        if (rows.contains(row.number())) headings[row.number()] = read_heading(area.grid(), row);
    if (headings.size() < rows.size())
        refuse_selection("headings", write_row_list(rows),
                         "A row in --headings is empty, or is not in the table.");
    std::erase_if(area.rows, [&](sheets::Row row) { return rows.contains(row.number()); });
    return headings;
}

/// Each row below the header gets the last heading above it.
sheets::Rows add_heading_column(const sheets::Rows& rows, int header_row,
                                const std::map<int, std::string>& headings) {
    const auto end = Area{rows, kWholeSheet}.grid().end;
    if (end == sheets::kColumnsMax)
        refuse_selection("headings", "", "The table has no room for a further column.");
    sheets::Rows extended;
    for (std::size_t index = 0; index < rows.size(); ++index) {
        const auto row = rows[index];
        const auto below = headings.upper_bound(row.number());
        std::string_view text = row.number() == header_row ? "Heading" : "";
        if (row.number() > header_row && below != headings.begin()) text = std::prev(below)->second;
        for (std::size_t column = 0; column < end; ++column)
            extended.add_cell(row.number(), column, row[column]);
        extended.add_cell(row.number(), end, {text, text});
        extended.end_row(row.number(), end + 1, row.is_hidden());
    }
    return extended;
}

}  // namespace

Area::Area(const sheets::Rows& all, const sheets::CellRange& within) : range{within} {
    const auto is_above = [&](std::size_t index) {
        return std::cmp_less(all[index].number(), within.first_row);
    };
    auto index =
        *std::ranges::partition_point(std::views::iota(std::size_t{0}, all.size()), is_above);
    for (; index < all.size() && std::cmp_less_equal(all[index].number(), within.last_row);
         ++index) {
        const auto filled = grid().list_filled(all[index]);
        if (!filled.empty()) rows.push_back(all[index]);
        for (const auto column : filled) columns.set(column);
        cells += filled.size();
    }
    if (rows.empty()) return;
    range.first_row = static_cast<std::uint64_t>(rows.front().number());
    range.last_row = static_cast<std::uint64_t>(rows.back().number());
    while (!columns[range.first_column]) ++range.first_column;
    while (!columns[range.last_column]) --range.last_column;
}

bool ends_header_of_two_rows(const sheets::Rows& rows, sheets::CellRange range) {
    const auto lower = range.last_row;
    range.first_row = lower - 1;
    range.last_row = lower + 1;
    const Area top{rows, range};
    return !top.rows.empty() && top.range.first_row < lower &&
           begins_header_of_two_rows(copy_cells(top.grid()), 0);
}

void refuse_unreadable(const sheets::Refusal& refusal) {
    throw ImportError{{"unreadable", refusal.message, Json::object({{"reason", refusal.code}})}};
}

void copy_row(sheets::Rows& rows, const Grid& grid, sheets::Row row) {
    for (auto column = grid.begin; column < std::min(grid.end, row.size()); ++column)
        rows.add_cell(row.number(), column, row[column]);
    rows.end_row(row.number(), row.size(), row.is_hidden());
}

sheets::Rows copy_cells(const Grid& grid) {
    sheets::Rows rows;
    for (const auto row : grid.rows) copy_row(rows, grid, row);
    return rows;
}

std::string read_heading(const Grid& grid, sheets::Row row) {
    std::string heading;
    for (const auto column : grid.list_filled(row)) heading.append(row[column].shown).append(" ");
    return text::clean(heading);
}

sheets::CellRange parse_range(const std::string& text) {
    auto upper = text;
    for (char& c : upper) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
    const auto cells = sheets::parse_reference(upper);
    if (!cells || !cells->sheet.empty() || cells->range.first_row > cells->range.last_row ||
        cells->range.first_column > cells->range.last_column ||
        cells->range.last_column >= sheets::kColumnsMax)
        refuse_selection("range", text,
                         "--range needs the first and the last cell of a table, such as A1:D40. "
                         "The last possible column is IV.");
    return cells->range;
}

int parse_header_row(std::string_view text) {
    const int number = parse_row_number(text);
    if (number == 0 && text != "none")
        refuse_selection("header-row", text, "--header-row needs the number of a row, or none.");
    return number;
}

std::set<int> parse_row_list(const char* option, std::string_view text) {
    std::set<int> rows;
    std::size_t count = 0;
    for (const auto piece : std::views::split(text, ',')) {
        const std::string_view part{piece.begin(), piece.end()};
        const int first = parse_row_number(part.substr(0, part.find('-')));
        const int last = parse_row_number(part.substr(part.find('-') + 1));
        if (first == 0 || last < first ||
            (count += static_cast<std::size_t>(last - first) + 1) >
                sheets::kRowsMax + sheets::kOtherRowsMax)
            refuse_selection(
                option, text,
                fmt::format("--{} needs rows from 1 on, such as 2,8-10, and at most 110,000.",
                            option));
        for (int row = first; row <= last; ++row) rows.insert(row);
    }
    return rows;
}

std::string write_row_list(const std::set<int>& rows) {
    std::string text;
    for (const int row : rows) {
        if (!rows.contains(row - 1))
            text += fmt::format("{}{}", text.empty() ? "" : ",", row);
        else if (!rows.contains(row + 1))
            text += fmt::format("-{}", row);
    }
    return text;
}

void note_rows(const std::set<int>& rows, const char* code, const char* sentence,
               std::vector<RowNote>& notes) {
    if (rows.empty()) return;
    const auto list = describe_row_list(rows);
    notes.push_back(
        {*rows.begin(),
         {code, fmt::format("{}: {}.", sentence, list), Json::object({{"rows", list}})}});
}

std::vector<RowNote> select_table(sheets::Sheet& sheet, const ImportChoices& choices) try {
    const bool has_range = !choices.range.empty();
    if (choices.lacks_header && choices.header_row != 0)
        refuse_selection("header-row", std::to_string(choices.header_row),
                         "A table without a header has no row for it.");
    std::vector<RowNote> notes;
    int header_row = choices.header_row;
    std::map<int, std::string> headings;
    if (has_range || choices.lacks_header || !choices.omitted_rows.empty() ||
        !choices.headings.empty()) {
        const auto range = has_range ? parse_range(choices.range) : kWholeSheet;
        const auto omitted = parse_row_list("omit-rows", choices.omitted_rows);
        Area area{sheet.rows, range};
        if (!omitted.empty()) notes = describe_omitted_rows(sheet, area, omitted, choices);
        std::erase_if(area.rows, [&](sheets::Row row) { return omitted.contains(row.number()); });
        headings = take_headings(area, parse_row_list("headings", choices.headings));
        if (area.rows.empty())
            refuse_selection("range", choices.range,
                             "No cell is left. Correct --range or --omit-rows.");
        if (const Area below{
                sheet.rows,
                {range.last_row + 1, sheets::kRowNumberMax, range.first_column, range.last_column}};
            !below.rows.empty())
            notes.push_back(
                {below.rows[0].number(),
                 {"below_range",
                  "The rows from here on are below the chosen range, and are left out."}});
        if (has_range && header_row == 0) header_row = area.rows[0].number();
        sheet.rows = copy_cells(area.grid());
        std::erase_if(sheet.links, [&range](const auto& link) {
            return link.first.second < range.first_column || link.first.second > range.last_column;
        });
    }
    if (!choices.lacks_header) join_header_rows(sheet.rows, header_row);
    if (has_range || choices.lacks_header) sheet.rows = name_last_columns(sheet, choices);
    if (headings.empty()) return notes;
    if (header_row == 0 || choices.lacks_header)
        header_row = sheet.rows[choices.lacks_header ? 0 : guess_header_index(sheet.rows)].number();
    sheet.rows = add_heading_column(sheet.rows, header_row, headings);
    return notes;
} catch (const sheets::Refusal& refusal) {
    refuse_unreadable(refusal);
}

}  // namespace tables
