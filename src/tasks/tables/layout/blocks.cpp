// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/blocks.hpp"

#include <algorithm>
#include <cstdint>
#include <span>
#include <utility>

#include "tables/layout/readings.hpp"
#include "tables/layout/sheet_header.hpp"
#include "tables/layout/table_selection.hpp"

namespace tables {

namespace {

using sheets::CellRange;

constexpr int kSplitDepthMax = 6;

bool overlap(const CellRange& one, const CellRange& other) {
    return one.first_row <= other.last_row && other.first_row <= one.last_row &&
           one.first_column <= other.last_column && other.first_column <= one.last_column;
}

class BlockFinder {
  public:
    explicit BlockFinder(const sheets::Sheet& sheet) : sheet_{sheet} {}

    std::vector<Block> run(std::span<const CellRange> chosen) {
        for (const auto& range : chosen) {
            if (!is_free(range))
                throw ImportError{{"bad_choice", "Two tables have the same cells. Correct --range.",
                                   base::Json::object({{"option", "range"},
                                                       {"value", sheets::write_range(range)}})}};
            blocks_.push_back(make_table(Area{sheet_.rows, range}, 0));
            blocks_.back().range = range;
        }
        for (const auto& table : sheet_.tables) add_declared(table);
        for (auto& block : std::span{blocks_}.subspan(chosen.size())) grow(block);
        std::vector rest{kWholeSheet};
        for (const auto& block : blocks_) rest = subtract(rest, block.range);
        for (const auto& range : rest) split(range, 0, false);
        const auto others = std::span{blocks_}.subspan(chosen.size());
        std::ranges::sort(others, {}, [](const Block& one) {
            return std::pair{one.range.first_row, one.range.first_column};
        });
        return std::move(blocks_);
    }

  private:
    [[nodiscard]] bool has_cells(const CellRange& range) const {
        return Area{sheet_.rows, range}.cells > 0;
    }

    [[nodiscard]] bool is_free(const CellRange& range) const {
        return std::ranges::none_of(blocks_,
                                    [&](const Block& one) { return overlap(one.range, range); });
    }

    void add_declared(const sheets::DeclaredTable& table) {
        const Area area{sheet_.rows, table.range};
        for (auto& block : blocks_)
            if (block.range == area.range) block.declared = table;
        if (area.rows.empty() || !is_free(table.range)) return;
        // People switch the header off, and then type their own into the table.
        if (const auto guess = guess_header(area.grid());
            !table.has_header && guess.names > 1 && !guess.is_doubtful)
            return;
        blocks_.push_back({.range = area.range,
                           .cells = area.cells,
                           .header_row = table.has_header ? area.rows[0].number() : 0,
                           .has_clear_header = true,
                           .declared = table});
    }

    /// People type below and beside a declared table, and their program does not always extend it.
    void grow(Block& block) const {
        auto& [top, bottom, left, right] = block.range;
        const auto belongs = [this](const CellRange& range) {
            return is_free(range) && has_cells(range);
        };
        while (right + 1 < sheets::kColumnsMax && belongs({top, top, right + 1, right + 1}) &&
               is_free({top, bottom, right + 1, right + 1}))
            ++right;
        while (left > 0 && belongs({top, top, left - 1, left - 1}) &&
               is_free({top, bottom, left - 1, left - 1}))
            --left;
        while (!block.declared->has_totals && belongs({bottom + 1, bottom + 1, left, right}))
            ++bottom;
    }

    /// The cuts are vertical if there are cells beside the hole, and otherwise horizontal.
    [[nodiscard]] std::vector<CellRange> subtract(const std::vector<CellRange>& ranges,
                                                  const CellRange& hole) const {
        std::vector<CellRange> rest;
        for (auto range : ranges) {
            auto& [top, bottom, left, right] = range;
            if (!overlap(range, hole)) {
                rest.push_back(range);
                continue;
            }
            if (left < hole.first_column &&
                has_cells({hole.first_row, hole.last_row, left, hole.first_column - 1}))
                rest.push_back(
                    {top, bottom, std::exchange(left, hole.first_column), hole.first_column - 1});
            if (right > hole.last_column &&
                has_cells({hole.first_row, hole.last_row, hole.last_column + 1, right}))
                rest.push_back(
                    {top, bottom, hole.last_column + 1, std::exchange(right, hole.last_column)});
            if (top < hole.first_row) rest.push_back({top, hole.first_row - 1, left, right});
            if (bottom > hole.last_row) rest.push_back({hole.last_row + 1, bottom, left, right});
        }
        return rest;
    }

    void split(const CellRange& range, int depth, bool is_doubtful) {
        const Area area{sheet_.rows, range};
        if (area.rows.empty()) return;
        if (depth < kSplitDepthMax &&
            (split_parts(split_by_columns(sheet_.rows, area), depth, is_doubtful) ||
             split_parts(split_by_rows(area), depth, is_doubtful)))
            return;
        auto table = read_table(area);
        if (table.range.first_row > area.range.first_row) {
            auto above = area.range;
            above.last_row = table.range.first_row - 1;
            blocks_.push_back({.range = Area{sheet_.rows, above}.range, .is_titles = true});
            // A title can hide the empty column between two tables.
            const Area below{sheet_.rows, table.range};
            if (depth < kSplitDepthMax &&
                split_parts(split_by_columns(sheet_.rows, below), depth, is_doubtful))
                return;
            table.range = below.range;
        }
        if (is_doubtful) table.has_doubtful_header = true;
        cut_remark_from_header(table);
        cut_calculation(table);
        blocks_.push_back(std::move(table));
    }

    /// A header of two rows is proven by its shape.  Any other one is only a first guess.
    static Block read_table(const Area& area) {
        const auto guess = guess_header(area.grid()).index;
        auto table = make_table(area, guess);
        if (std::cmp_less(table.range.first_row, table.header_row)) return table;
        const auto [index, rival] = choose_header(area.grid(), guess);
        if (index != guess) table = make_table(area, index);
        if (rival) {
            table.rival_header_row = area.rows[*rival].number();
            table.has_doubtful_header = true;
        }
        return table;
    }

    void cut_calculation(Block& table) {
        if ((table.has_doubtful_header && table.rival_header_row == 0) ||
            std::cmp_less(table.range.first_row, table.header_row))
            return;
        auto cells = table.range;
        cells.first_row =
            static_cast<std::uint64_t>(std::max(table.header_row, table.rival_header_row));
        const Area area{sheet_.rows, cells};
        const auto end = choose_table_end(area.grid());
        if (end.column > area.range.last_column) return;
        auto rest = table.range;
        rest.first_column = end.column;
        blocks_.push_back({.range = Area{sheet_.rows, rest}.range, .is_titles = true});
        if (end.is_doubtful) table.joined = JoinedRange{table.range};
        table.range.last_column = end.column - 1;
        table.range = Area{sheet_.rows, table.range}.range;
    }

    /// A total or a sentence at the end of a header, with nothing below it, must not become a
    /// public name.
    void cut_remark_from_header(Block& table) {
        auto& range = table.range;
        const Area body{
            sheet_.rows,
            {range.first_row + 1, range.last_row, range.first_column, range.last_column}};
        const CellRange rest{range.first_row, range.first_row, body.range.last_column + 1,
                             range.last_column};
        const Area names{sheet_.rows, rest};
        if (names.rows.empty() || table.has_doubtful_header) return;
        const auto last = names.rows[0][rest.last_column];
        if (last.origin != sheets::CellOrigin::summary &&
            (std::ranges::count(last.shown, ' ') < 3 || names.cells > 1))
            return;
        blocks_.push_back({.range = names.range, .is_titles = true});
        range.last_column = body.range.last_column;
    }

    bool split_parts(const std::vector<AreaPart>& parts, int depth, bool is_doubtful) {
        if (parts.size() < 2) return false;
        for (const auto& part : parts) {
            split(part.range, depth + 1, std::exchange(is_doubtful, false) || part.is_doubtful);
            if (part.joined) blocks_.back().joined = part.joined;
        }
        return true;
    }

    /// Its range begins with the header.
    static Block make_table(const Area& area, std::size_t header) {
        Block block{area.range, area.cells};
        if (area.rows.empty()) return block;
        const auto guess = guess_header(area.grid().slice(header));
        block.header_row = area.rows[header].number();
        block.has_clear_header = guess.names > 0;
        block.has_doubtful_header = guess.is_doubtful;
        block.range.first_row = static_cast<std::uint64_t>(block.header_row);
        for (auto upper = header - std::min<std::size_t>(header, 1); upper <= header; ++upper) {
            if (!begins_header_of_two_rows(copy_cells(area.grid().slice(upper, 3)), 0)) continue;
            block.range.first_row = static_cast<std::uint64_t>(area.rows[upper].number());
            block.header_row = area.rows[upper + 1].number();
            block.has_doubtful_header = guess_header(area.grid().slice(upper + 1)).is_doubtful;
            break;
        }
        return block;
    }

    const sheets::Sheet& sheet_;
    std::vector<Block> blocks_;
};

}  // namespace

std::vector<Block> find_blocks(const sheets::Sheet& sheet, std::span<const CellRange> chosen) {
    return BlockFinder{sheet}.run(chosen);
}

}  // namespace tables
