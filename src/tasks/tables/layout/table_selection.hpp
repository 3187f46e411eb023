// SPDX-License-Identifier: Apache-2.0
// Selects the cells of one table in a sheet.  A proposal and its import both do that here, with the
// same options, so they have the same records.
#pragma once
#include <bitset>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "sheets/sheet.hpp"
#include "tables/import_choices.hpp"
#include "tables/layout/usual_row.hpp"
#include "tables/remark.hpp"

namespace tables {

inline constexpr sheets::CellRange kWholeSheet{1, sheets::kRowNumberMax, 0,
                                               sheets::kColumnsMax - 1};

/// The filled cells of a range.  It is valid as long as a `sheets::Row` is.
struct Area {
    Area(const sheets::Rows& all, const sheets::CellRange& within);

    [[nodiscard]] Grid grid() const { return {rows, range.first_column, range.last_column + 1}; }

    sheets::CellRange range;  // without the empty rows and columns at its edges
    std::vector<sheets::Row> rows;
    std::bitset<sheets::kColumnsMax> columns;
    std::size_t cells = 0;
};

/// Whether the last row of the range and the one above it are one header.
bool ends_header_of_two_rows(const sheets::Rows& rows, sheets::CellRange range);

/// Throws the refusal of a reader as an ImportError.
[[noreturn]] void refuse_unreadable(const sheets::Refusal& refusal);

/// The cells keep their addresses.
sheets::Rows copy_cells(const Grid& grid);
/// Appends the cells of the row that lie in the columns of the grid.
void copy_row(sheets::Rows& rows, const Grid& grid, sheets::Row row);

/// Returns the texts of a row as one line.
std::string read_heading(const Grid& grid, sheets::Row row);

/// Reads `A1:D40` or `A:D`.  Throws ImportError.
sheets::CellRange parse_range(const std::string& text);

/// Reads the number of a row, or `none`, which gives 0.  Throws ImportError.
int parse_header_row(std::string_view text);

/// Reads `2,8-10`, with at most as many rows as a sheet can have.  Throws ImportError.
std::set<int> parse_row_list(const char* option, std::string_view text);
std::string write_row_list(const std::set<int>& rows);
/// Adds a note that names the rows after the sentence, unless there is none.
void note_rows(const std::set<int>& rows, const char* code, const char* sentence,
               std::vector<RowNote>& notes);

/// Keeps only the cells that `range`, `omitted_rows` and `lacks_header` select, and makes one row
/// of a header of two.  In a range, a last column without a name gets one, such as `Column 4`.
/// The rows in `headings` become a further column.
/// Returns notes on the rows that it has left out.  Throws ImportError.
std::vector<RowNote> select_table(sheets::Sheet& sheet, const ImportChoices& choices);

}  // namespace tables
