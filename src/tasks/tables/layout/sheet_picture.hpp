// SPDX-License-Identifier: Apache-2.0
// Shows a person what becomes of each row of a sheet, because no rule can tell every record from
// every note.  A proposal and an import both use this picture.
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "sheets/sheet.hpp"
#include "tables/remark.hpp"

namespace tables {

/// A sheet with more filled rows folds its plain stretches.  Unfolding shows as many further ones.
inline constexpr std::size_t kWholePictureRowsMax = 200;
/// Beyond this, rows beside gaps and marks are folded too.
inline constexpr std::size_t kPicturedRowsMax = 1'000;
inline constexpr std::size_t kUnfoldedStretchesMax = 20;

enum class RowRole : std::uint8_t { record, header, heading, left_out };

struct TableFrame {
    std::string name;
    std::string origin;  // the table from which the user has split it, or else its own name
    sheets::CellRange range;
};

/// The numbers are those of rows.
struct PicturedTable {
    TableFrame frame;
    int header_row = 0;             // the lower one of two
    std::vector<int> records = {};  // sorted
    std::set<int> headings = {};    // that become a column
    std::map<int, Remark> doubts = {};
};

struct RowMark {
    std::size_t table = 0;
    RowRole role = RowRole::left_out;
    std::optional<Remark> doubt = {};
};

struct PicturedRow {
    int number = 0;
    std::vector<std::string> cells;  // each is cut
    std::vector<RowMark> marks;      // for each table in which it has a cell
    std::size_t folded = 0;          // the filled rows between the pictured one above and this one
};

struct SheetPicture {
    std::vector<TableFrame> tables;
    std::vector<PicturedRow> rows;
    bool leaves_out_cells = false;
};

/// `unfolded` has the rows below which the user wants to see more.  The time is linear in the rows.
SheetPicture draw_sheet(const sheets::Rows& rows, std::span<const PicturedTable> tables,
                        const std::set<int>& unfolded);

}  // namespace tables
