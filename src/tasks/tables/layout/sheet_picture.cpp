// SPDX-License-Identifier: Apache-2.0
#include "tables/layout/sheet_picture.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "tables/layout/table_selection.hpp"
#include "text/normal_form.hpp"

namespace tables {

namespace {

constexpr std::size_t kEdgeRows = 5;
constexpr std::size_t kPicturedCellBytesMax = 120;

std::string cut_cell(std::string_view shown) {
    if (shown.size() <= kPicturedCellBytesMax) return text::clean(shown);
    auto end = kPicturedCellBytesMax;
    while ((static_cast<unsigned char>(shown[end]) & 0xc0U) == 0x80) --end;  // within a character
    return text::clean(shown.substr(0, end)) + "…";
}

class SheetPainter {
  public:
    SheetPainter(const sheets::Rows& rows, std::span<const PicturedTable> tables)
        : sheet_{rows, kWholeSheet}, tables_{tables}, is_shown_(sheet_.rows.size()) {
        for (const auto& table : tables) {
            auto header = table.frame.range;
            header.last_row = static_cast<std::uint64_t>(table.header_row);
            const bool has_two_rows =
                header.first_row < header.last_row && ends_header_of_two_rows(rows, header);
            header_tops_.push_back(table.header_row - (has_two_rows ? 1 : 0));
            picture_.tables.push_back(table.frame);
        }
    }

    SheetPicture draw(const std::set<int>& unfolded) && {
        const auto count = sheet_.rows.size();
        if (count <= kWholePictureRowsMax) show(0, count);
        show(0, kEdgeRows);
        show(count - std::min(count, kEdgeRows), kEdgeRows);
        for (const auto& table : tables_) show_edges(table);
        for (const int row : unfolded | std::views::take(kUnfoldedStretchesMax))
            show(find_index(row + 1), kWholePictureRowsMax);
        show_changes();
        for (std::size_t index = 0, next = 0; index < count; ++index) {
            if (!is_shown_[index]) continue;
            picture_.rows.push_back(draw_row(sheet_.rows[index]));
            picture_.rows.back().folded = index - std::exchange(next, index + 1);
        }
        return std::move(picture_);
    }

  private:
    /// Returns the index of the first filled row from this number on.
    [[nodiscard]] std::size_t find_index(int number) const {
        const auto& rows = sheet_.rows;
        return static_cast<std::size_t>(
            std::ranges::lower_bound(rows, number, {}, &sheets::Row::number) - rows.begin());
    }

    void show(std::size_t first, std::size_t count) {
        for (auto index = first; index < std::min(first + count, is_shown_.size()); ++index)
            is_shown_[index] = true;
    }

    void show_with_neighbours(std::size_t index) {
        show(index - std::min<std::size_t>(index, 1), index == 0 ? 2 : 3);
    }

    void show_edges(const PicturedTable& table) {
        show_with_neighbours(find_index(static_cast<int>(table.frame.range.first_row)));
        if (table.records.empty()) return;
        show_with_neighbours(find_index(table.records.front()));
        show_with_neighbours(find_index(table.records.back()));
    }

    /// Shows both sides of each gap, of each doubt, and of each change of a role.
    void show_changes() {
        std::vector<RowMark> above;
        const auto is_same = [](const RowMark& one, const RowMark& other) {
            return one.table == other.table && one.role == other.role && !one.doubt && !other.doubt;
        };
        std::size_t added = 0;
        for (std::size_t index = 0; index < sheet_.rows.size(); ++index) {
            auto marks = list_marks(sheet_.rows[index]);
            if (has_unused_cell(sheet_.rows[index], marks)) picture_.leaves_out_cells = true;
            if (index > 0 && added < kPicturedRowsMax &&
                (sheet_.grid().follows_empty_row(index) ||
                 !std::ranges::equal(above, marks, is_same))) {
                added += is_shown_[index - 1] ? 1U : 2U;
                show(index - 1, 2);
            }
            above = std::move(marks);
        }
    }

    [[nodiscard]] std::size_t count_cells(sheets::Row row, std::size_t table) const {
        const auto& range = tables_[table].frame.range;
        return Grid{{}, range.first_column, range.last_column + 1}.list_filled(row).size();
    }

    [[nodiscard]] bool has_unused_cell(sheets::Row row, const std::vector<RowMark>& marks) const {
        std::size_t used = 0;
        for (const auto& mark : marks)
            if (mark.role != RowRole::left_out) used += count_cells(row, mark.table);
        return used < sheet_.grid().list_filled(row).size();
    }

    [[nodiscard]] RowRole find_role(std::size_t index, int row) const {
        const auto& table = tables_[index];
        if (row >= header_tops_[index] && row <= table.header_row) return RowRole::header;
        if (table.headings.contains(row)) return RowRole::heading;
        return std::ranges::binary_search(table.records, row) ? RowRole::record : RowRole::left_out;
    }

    [[nodiscard]] std::vector<RowMark> list_marks(sheets::Row row) const {
        std::vector<RowMark> marks;
        for (std::size_t index = 0; index < tables_.size(); ++index) {
            const auto& table = tables_[index];
            if (std::cmp_less(row.number(), table.frame.range.first_row) ||
                std::cmp_greater(row.number(), table.frame.range.last_row) ||
                count_cells(row, index) == 0)
                continue;
            marks.push_back({index, find_role(index, row.number())});
            if (const auto doubt = table.doubts.find(row.number()); doubt != table.doubts.end())
                marks.back().doubt = doubt->second;
        }
        return marks;
    }

    [[nodiscard]] PicturedRow draw_row(sheets::Row row) const {
        PicturedRow drawn{row.number(), {}, list_marks(row)};
        for (const auto column : sheet_.grid().list_filled(row)) {
            drawn.cells.resize(column);
            drawn.cells.push_back(cut_cell(row[column].shown));
        }
        return drawn;
    }

    Area sheet_;
    std::span<const PicturedTable> tables_;
    std::vector<int> header_tops_;  // the first row of each table's header
    std::vector<bool> is_shown_;
    SheetPicture picture_;
};

}  // namespace

SheetPicture draw_sheet(const sheets::Rows& rows, std::span<const PicturedTable> tables,
                        const std::set<int>& unfolded) {
    return SheetPainter{rows, tables}.draw(unfolded);
}

}  // namespace tables
