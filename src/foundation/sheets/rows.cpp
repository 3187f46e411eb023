// SPDX-License-Identifier: Apache-2.0
#include "sheets/rows.hpp"

#include <algorithm>
#include <limits>

#include "base/assert.hpp"
#include "sheets/refusals.hpp"

namespace sheets {

static_assert(kColumnsMax - 1 <= std::numeric_limits<std::uint8_t>::max());

namespace {

bool has_own_value(CellType type) { return type != CellType::text && type != CellType::error; }

}  // namespace

int Row::number() const { return rows_->rows_[index_].number; }
std::size_t Row::size() const { return rows_->rows_[index_].size; }
bool Row::is_hidden() const { return rows_->rows_[index_].is_hidden; }

Cell Row::operator[](std::size_t column) const {
    const auto cells = rows_->find_cells(index_);
    if (column < cells.size() && cells[column].column == column) return rows_->load(cells[column]);
    const auto found = std::ranges::partition_point(
        cells, [column](const Rows::StoredCell& cell) { return cell.column < column; });
    return found != cells.end() && found->column == column ? rows_->load(*found) : Cell{};
}

std::vector<std::string> Row::to_texts() const {
    const auto cells = rows_->find_cells(index_);
    std::vector<std::string> texts(cells.back().column + 1U);
    for (const auto& cell : cells) texts[cell.column] = rows_->load(cell).shown;
    return texts;
}

void Rows::add_cell(int row_number, std::size_t column, const Cell& cell) {
    if (cell.shown.empty()) return;
    if (column >= kColumnsMax)
        throw Refusal{"too_large", "Row " + std::to_string(row_number) + " has more than " +
                                       std::to_string(kColumnsMax) +
                                       " columns. Remove those that you do not need."};
    const auto value = has_own_value(cell.type) ? cell.value : std::string_view{};
    JOT_ASSERT(value.size() <= std::numeric_limits<std::uint16_t>::max());
    if (text_.size() + cell.shown.size() + value.size() > kTextBytesMax)
        refuse_size(kTextBytesMax >> 20, "MiB of text in its cells");
    if (cells_.size() == kCellsMax) refuse_size(kCellsMax, "cells");
    text_.append(cell.shown).append(value);
    cells_.push_back(StoredCell{static_cast<std::uint32_t>(text_.size()),
                                static_cast<std::uint16_t>(value.size()),
                                static_cast<std::uint8_t>(column), cell.type, cell.origin});
}

void Rows::end_row(int number, std::size_t size, bool is_hidden) {
    if (cells_.size() == (rows_.empty() ? 0 : rows_.back().end)) return;
    if (rows_.size() == kRowsMax + kOtherRowsMax) refuse_size(kRowsMax, "rows");
    size = std::max<std::size_t>(size, cells_.back().column + 1U);
    rows_.push_back({static_cast<std::uint32_t>(cells_.size()), static_cast<std::uint32_t>(size),
                     number, is_hidden});
}

std::span<const Rows::StoredCell> Rows::find_cells(std::size_t index) const {
    const std::size_t begin = index == 0 ? 0 : rows_[index - 1].end;
    return {cells_.data() + begin, rows_[index].end - begin};
}

Cell Rows::load(const StoredCell& cell) const {
    const std::size_t begin = &cell == cells_.data() ? 0 : (&cell - 1)->end;
    const std::size_t middle = cell.end - cell.value_size;
    const std::string_view shown{text_.data() + begin, middle - begin};
    const std::string_view value{text_.data() + middle, cell.value_size};
    return {shown, has_own_value(cell.type) ? value : shown, cell.type, cell.origin};
}

}  // namespace sheets
