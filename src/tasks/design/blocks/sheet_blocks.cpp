// SPDX-License-Identifier: Apache-2.0
#include "design/blocks/sheet_blocks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <ranges>
#include <set>
#include <span>
#include <tuple>
#include <utility>

#include "design/file_survey.hpp"
#include "tables/layout/joined_sheets.hpp"
#include "tables/layout/sheet_header.hpp"
#include "tables/layout/table_selection.hpp"

namespace design {

namespace {

constexpr std::size_t kNamedBlocksMax = 20;  // of a sheet
constexpr std::size_t kNotedRangesMax = 30;

std::uint64_t count_block_rows(const tables::Block& block) {
    return block.range.last_row - block.range.first_row + 1;
}

/// The main table is the largest one.  If the user has chosen a header, it is the next one from
/// there.
std::size_t find_main_block(std::span<const tables::Block> blocks, std::uint64_t header_row) {
    const auto rank = [header_row](const tables::Block& one) {
        const auto top = header_row == 0 ? 0 : std::max(one.range.first_row, header_row);
        return std::tuple{!one.is_titles,
                          one.range.last_row > std::max(one.range.first_row, header_row),
                          sheets::kRowNumberMax - top, one.cells};
    };
    return static_cast<std::size_t>(std::ranges::max_element(blocks, {}, rank) - blocks.begin());
}

/// Returns the range of a block if it begins with another header.
sheets::CellRange move_top(const sheets::Rows& rows, sheets::CellRange range,
                           std::uint64_t header_row) {
    const tables::Area header{rows, {header_row, header_row, 0, sheets::kColumnsMax - 1}};
    while (range.first_column > 0 && header.columns[range.first_column - 1]) --range.first_column;
    while (range.last_column + 1 < sheets::kColumnsMax && header.columns[range.last_column + 1])
        ++range.last_column;
    const bool has_two_rows = tables::ends_header_of_two_rows(
        rows, {header_row, header_row, range.first_column, range.last_column});
    range.first_row = header_row - (has_two_rows ? 1 : 0);
    range.last_row = std::max(range.last_row, header_row);
    return range;
}

SheetChoices find_block_choices(const Choices& choices, const std::string& name) {
    const auto& all = choices.of(name);
    const bool is_joined = name.contains(tables::kJoinMark);
    if (choices.sheets.contains(name) || !(names_other_block(name) || is_joined)) return all;
    return {.is_left_out = is_joined ? std::nullopt : all.is_left_out,
            .date_order = all.date_order,
            .decimal_mark = all.decimal_mark};
}

/// Names become public, so a row is a record if one of its cells is like those of the table above.
bool begins_with_names(const sheets::Sheet& sheet, const tables::Grid& grid,
                       const NamedBlock& origin) {
    if (grid.rows.size() < 2 || tables::guess_header(grid).is_doubtful) return false;
    const auto first = grid.rows[0];
    auto cells = origin.block.range;
    cells.first_row =
        std::max(cells.first_row, static_cast<std::uint64_t>(choose_header_row(origin)) + 1);
    cells.last_row = static_cast<std::uint64_t>(first.number()) - 1;
    const tables::Area above{sheet.rows, cells};
    if (above.rows.empty()) return true;
    const auto usual = tables::learn_usual_row(above.grid());
    return std::ranges::none_of(above.grid().list_filled(first), [&](std::size_t column) {
        const auto cell = first[column];
        return usual[column].confirms(cell) || usual[column].values.contains(cell.shown) ||
               usual[column].resembles_phrase(cell.shown);
    });
}

/// Returns the table that the user begins at the first of these cells.  It has the marks of the
/// rows of `origin`, and its header if the first row looks like a record.
NamedBlock begin_table(const sheets::Sheet& sheet, const NamedBlock& origin,
                       const sheets::CellRange& cells, const Choices& choices) {
    auto whole = cells;  // so that its name stays if the user splits it again
    whole.last_row = origin.block.range.last_row;
    const auto name = sheet.name + '!' + sheets::write_range(whole);
    NamedBlock named{name, {.range = cells}, find_block_choices(choices, name), origin.name};
    auto& own = named.choices;
    if (!choices.sheets.contains(name) || !own.is_left_out) own.is_left_out = false;
    own.kept_rows.merge(std::set{origin.choices.kept_rows});
    own.omitted_rows.merge(std::set{origin.choices.omitted_rows});
    own.headings.merge(std::set{origin.choices.headings});
    const tables::Area area{sheet.rows, cells};
    auto grid = area.grid();
    if (area.rows.size() > 1 && grid.list_filled(area.rows[0]).size() == 1 &&
        cells.first_column < cells.last_column) {
        named.title = tables::read_heading(grid, area.rows[0]);
        own.omitted_rows.insert(area.rows[0].number());
        grid = grid.slice(1);
    }
    const int header_row = choose_header_row(origin);
    if (own.header_row != 0 || own.lacks_header || begins_with_names(sheet, grid, origin)) {
        named.block.header_row = grid.rows[0].number();
        named.block.range = area.range;
    } else if (header_row != 0) {
        named.block.header_row = header_row;
        named.borrowed_row = origin.block.range.first_row;
    }
    return named;
}

/// Ends a block before the first of its `new_tables`, and returns these.
std::vector<NamedBlock> split_block(const sheets::Sheet& sheet, NamedBlock& origin,
                                    const Choices& choices) {
    std::vector<NamedBlock> parts;
    auto rest = origin.block.range;
    for (const int row : origin.choices.new_tables | std::views::reverse) {
        auto cells = rest;
        cells.first_row = static_cast<std::uint64_t>(row);
        if (row <= choose_header_row(origin) || cells.first_row <= rest.first_row ||
            tables::Area{sheet.rows, cells}.cells == 0)
            continue;
        if (parts.size() == kNamedBlocksMax)
            refuse("bad_choice", "A table can be split into at most 21.");
        parts.insert(parts.begin(), begin_table(sheet, origin, cells, choices));
        rest.last_row = cells.first_row - 1;
    }
    if (!parts.empty()) origin.block.range.last_row = tables::Area{sheet.rows, rest}.range.last_row;
    return parts;
}

tables::RowNote note_outside_cells(const std::vector<sheets::CellRange>& ranges) {
    std::vector<std::string> names;
    for (const auto& range : ranges)
        if (names.size() < kNotedRangesMax) names.push_back(sheets::write_range(range));
    if (names.size() < ranges.size()) names.push_back(fmt::format("… ({})", ranges.size()));
    const auto cells = fmt::format("{}", fmt::join(names, ", "));
    return {static_cast<int>(ranges[0].first_row),
            {"outside_table", "These cells are outside the table, and are left out: " + cells + '.',
             base::Json::object({{"cells", cells}})}};
}

}  // namespace

bool names_other_block(const std::string& name) { return name.contains('!') && name.contains(':'); }

bool names_block_of(const std::string& name, const std::string& sheet) {
    return name.starts_with(sheet + '!') && names_other_block(name);
}

SheetChoices& choose_block(Choices& choices, const std::string& name) {
    return choices.sheets.try_emplace(name, find_block_choices(choices, name)).first->second;
}

SheetBlocks name_blocks(const sheets::Sheet& sheet, const Choices& choices) {
    const auto& own = choices.of(sheet.name);
    std::vector<std::string> names;  // of the chosen ranges
    std::vector<sheets::CellRange> ranges;
    for (const auto& [name, chosen] : choices.sheets)
        if (names_block_of(name, sheet.name) && !chosen.range.empty() &&
            names.size() < kNamedBlocksMax) {
            names.push_back(name);
            ranges.push_back(tables::parse_range(chosen.range));
        }
    if (!own.range.empty()) ranges.push_back(tables::parse_range(own.range));
    auto blocks = tables::find_blocks(sheet, ranges);
    if (blocks.size() == names.size())
        refuse("unreadable", "The sheet has no cells for its main table.");
    auto main = names.size();
    if (const auto header_row = static_cast<std::uint64_t>(own.header_row); own.range.empty()) {
        main += find_main_block(std::span{blocks}.subspan(main), header_row);
        if (header_row != 0 && own.header_row != blocks[main].header_row) {
            ranges.push_back(move_top(sheet.rows, blocks[main].range, header_row));
            blocks = tables::find_blocks(sheet, ranges);
            main = names.size();
        }
    }
    SheetBlocks found{{{sheet.name, blocks[main], own}}, {}};
    std::vector<sheets::CellRange> outside;
    for (std::size_t index = 0; index < blocks.size(); ++index) {
        if (index == main) continue;
        auto& block = blocks[index];
        if (block.range.last_row >= blocks[main].range.first_row || !block.is_titles)
            found.has_only_titles = false;
        const bool may_be_table =
            !block.is_titles && count_block_rows(block) > (block.has_clear_header ? 1U : 2U);
        if (index >= names.size() && (!may_be_table || found.named.size() > kNamedBlocksMax)) {
            outside.push_back(block.range);
            continue;
        }
        for (const auto& other : found.named)
            if (other.block.joined == block.joined) block.joined.reset();  // one of them asks
        const auto name = index < names.size()
                              ? names[index]
                              : sheet.name + '!' + sheets::write_range(block.range);
        found.named.push_back({name, block, find_block_choices(choices, name)});
    }
    for (std::size_t index = 0, end = found.named.size(); index < end; ++index)
        for (auto& part : split_block(sheet, found.named[index], choices)) {
            found.named.push_back(std::move(part));
            found.has_only_titles = false;
        }
    for (auto& named : found.named) named.keeps_doubtful_rows = choices.keeps_doubtful_rows;
    if (!outside.empty()) found.outside = note_outside_cells(outside);
    return found;
}

int choose_header_row(const NamedBlock& named) {
    if (named.choices.lacks_header) return 0;
    if (named.choices.header_row != 0) return named.choices.header_row;
    return named.block.has_doubtful_header ? 0 : named.block.header_row;
}

bool is_clearly_table(const tables::Block& block) {
    return block.declared ||
           (block.has_clear_header && !block.has_doubtful_header &&
            block.range.last_column > block.range.first_column && count_block_rows(block) > 2);
}

}  // namespace design
