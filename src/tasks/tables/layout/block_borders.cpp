// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/block_borders.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "tables/layout/header_guess.hpp"
#include "tables/layout/readings.hpp"

namespace tables {

namespace {

constexpr std::size_t kComparedRowsMax = 30;
constexpr std::size_t kAreaPartsMax = 200;  // the last one has all further rows
/// Two lists of up to this many rows can have the same length by chance.
constexpr std::size_t kShortListRowsMax = 12;

/// Whether its first column names its rows, so that it makes sense alone.
bool has_own_names(const Grid& body) {
    const auto first = learn_usual_row(body)[body.begin];
    return body.end - body.begin > 1 && first.look != CellLook::number &&
           first.values.size() == first.count;
}

Relation relate_columns(const Area& left, const Area& right) {
    const auto index = guess_header(left.grid()).index;
    const auto header = left.rows[index];
    const auto body = left.grid().slice(index + 1);
    const auto names = right.grid().list_filled(header);
    if (names.empty()) return Relation::other_table;
    const auto first_name = header[left.grid().list_filled(header)[0]].shown;
    if (header[names[0]].shown == first_name) return Relation::other_table;
    std::vector<sheets::Row> shared;
    std::size_t own = 0;
    for (const auto row : right.rows) {
        if (row.number() <= header.number()) continue;
        if (body.list_filled(row).empty())
            ++own;
        else
            shared.push_back(row);
    }
    const auto slack = body.rows.size() / 10;  // for totals and notes
    if (own > slack) return Relation::other_table;
    if (shared.empty())
        return names.size() > 1 || body.rows.empty() ? Relation::same_table : Relation::other_table;
    const bool makes_sense =
        has_own_names({shared, right.grid().begin, right.grid().end}) && body.end - body.begin > 1;
    if (shared.size() + slack >= body.rows.size())
        return makes_sense && shared.size() > 1 &&
                       (shared.size() <= kShortListRowsMax || own > 0 ||
                        shared.size() < body.rows.size())
                   ? Relation::doubtful
                   : Relation::same_table;
    // A list of its own has no holes, while optional columns have.
    const bool has_holes = shared.back().number() > body.rows[shared.size() - 1].number();
    const bool is_long = shared.size() * 2 > body.rows.size();
    if (!makes_sense && (is_long || (has_holes && names.size() == 1))) return Relation::same_table;
    return has_holes && is_long ? Relation::doubtful : Relation::other_table;
}

/// Returns the index of each row that follows an empty one, between 0 and the number of rows.
std::vector<std::size_t> list_band_borders(const Grid& grid) {
    std::vector<std::size_t> borders{0};
    for (std::size_t index = 1; index < grid.rows.size(); ++index)
        if (grid.follows_empty_row(index)) borders.push_back(index);
    borders.push_back(grid.rows.size());
    return borders;
}

}  // namespace

std::vector<AreaPart> split_by_columns(const sheets::Rows& rows, const Area& area) {
    std::vector<AreaPart> parts;
    std::vector<sheets::CellRange> strips;
    for (auto column = area.range.first_column; column <= area.range.last_column; ++column) {
        if (!area.columns[column]) continue;
        if (strips.empty() || !area.columns[column - 1])
            strips.push_back({area.range.first_row, area.range.last_row, column, column});
        strips.back().last_column = column;
    }
    if (strips.size() == 1) return {{area.range}};
    std::optional<Area> left;  // the longest strip of the last part
    for (const auto& strip : strips) {
        Area right{rows, strip};
        const auto relation = left ? relate_columns(*left, right) : Relation::other_table;
        // A first column with the names of groups has fewer rows than the rest.
        const bool is_longer = left && right.rows.size() > left->rows.size();
        if (relation == Relation::same_table ||
            (is_longer && relate_columns(right, *left) == Relation::same_table)) {
            parts.back().range.last_column = strip.last_column;
            if (is_longer) left = std::move(right);
            continue;
        }
        std::optional<JoinedRange> joined;
        if (relation == Relation::doubtful) {
            const auto header = left->rows[guess_header(left->grid()).index].number();
            parts.back().joined = joined =
                JoinedRange{{static_cast<std::uint64_t>(header),
                             std::max(left->range.last_row, right.range.last_row),
                             parts.back().range.first_column, strip.last_column}};
        }
        parts.push_back({.range = strip, .joined = joined});
        left = std::move(right);
    }
    return parts;
}

std::vector<AreaPart> split_by_rows(const Area& area) {
    const auto grid = area.grid();
    const auto borders = list_band_borders(grid);
    const auto is_title = [&](std::size_t band) {
        return borders[band + 1] - borders[band] == 1 &&
               grid.list_filled(grid.rows[borders[band]]).size() == 1;
    };
    std::vector<AreaPart> parts{{area.range}};
    std::size_t first_band = 0;  // of the last part
    for (std::size_t band = 1; band + 1 < borders.size() && parts.size() < kAreaPartsMax; ++band) {
        const auto size = borders[band + 1] - borders[band];
        // An empty row can also part a header from its records.
        const auto end = borders[std::min(band + (size == 1 ? 2 : 1), borders.size() - 1)];
        const auto lower =
            grid.slice(borders[band], std::min(end - borders[band], kComparedRowsMax));
        const auto guess = guess_header(lower);
        if (guess.index >= size || (guess.is_doubtful && size < 3)) continue;
        const auto upper = grid.slice(
            borders[first_band], std::min(borders[band] - borders[first_band], kComparedRowsMax));
        const auto table = upper.slice(choose_header(upper, guess_header(upper).index).index);
        const auto relation =
            relate_rows(table, lower.slice(guess.index), guess, borders.size() > 5);
        if (relation == Relation::same_table) continue;
        first_band = band - 1 > first_band && is_title(band - 1) ? band - 1 : band;
        auto range = parts.back().range;
        range.first_row = static_cast<std::uint64_t>(grid.rows[borders[first_band]].number());
        parts.back().range.last_row = range.first_row - 1;
        parts.push_back({range, relation == Relation::doubtful});
        range.first_row = static_cast<std::uint64_t>(table.rows[0].number());
        if (relation == Relation::doubtful) parts.back().joined = JoinedRange{range, true};
    }
    for (std::size_t index = 1; index < parts.size(); ++index) {
        auto& joined = parts[index].joined;
        if (!joined) continue;
        joined->range.last_row = parts[index].range.last_row;
        if (!parts[index - 1].joined) parts[index - 1].joined = joined;
    }
    return parts;
}

}  // namespace tables
