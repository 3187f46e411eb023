// SPDX-License-Identifier: Apache-2.0
// Reads all sheets of a file as the importer would, and keeps only what a proposal needs.
#pragma once
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "design/choices.hpp"
#include "design/columns/column_survey.hpp"
#include "tables/layout/sheet_picture.hpp"
#include "tables/sheet_layout.hpp"

namespace design {

inline constexpr std::size_t kSheetsMax = 100;
/// Of a collection.  A sheet with more columns loses its empty ones.
inline constexpr std::size_t kPrivateColumnsMax = 64;
inline constexpr std::size_t kSurveyedCellsMax = 10'000'000;
inline constexpr std::size_t kKeptTextBytesMax = 64 << 20;

inline constexpr std::size_t kSampleRowsMax = 5;
inline constexpr std::size_t kShownOddRowsMax = 1'000;

/// A row that does not look like the records of its table.
struct SurveyedOddRow {
    int row = 0;
    std::vector<std::string> cells;  // each is cut
    tables::Remark remark;
    bool is_kept = false;
};

/// One block of a sheet.  The columns have the indexes of the sheet, so those to its left are
/// empty.
struct SheetSurvey {
    /// That of the sheet for its main table, so it is empty for CSV.  Another block is
    /// `Boats!A7:C9`.
    std::string name;
    bool is_left_out = false;
    int header_row = 0;
    std::size_t rows = 0;  // of data, without those that have a note
    std::vector<ColumnSurvey> columns = {};
    std::vector<tables::RowNote> notes = {};       // what is left behind, and faulty rows
    std::vector<tables::Question> questions = {};  // about the encoding, the header and the range
    std::vector<int> row_numbers = {};  // of the rows of data, as a spreadsheet program shows them
    std::optional<tables::RowNote> first_fault = {};  // it is among the notes
    std::optional<tables::Remark> why_left_out = {};  // if it cannot become a collection
    std::size_t link_columns = 0;  // the last columns, which have the addresses of links
    std::string list_of = {};      // the header of the drop-down, if its list has become this sheet
    /// For the formulas of a workbook, as far as kKeptTextBytesMax allows.
    std::shared_ptr<const sheets::Sheet> cells = {};
    std::vector<sheets::Row> body = {};  // its rows of data
    std::string sheet = {};
    std::string title = {};  // for the label of a block other than the main one
    std::string declared_name = {};
    sheets::CellRange range = {};
    tables::ImportChoices import = {};  // they select the records
    std::vector<SurveyedOddRow> odd_rows = {};
    std::vector<std::vector<std::string>> sample = {};  // the first records; each cell is cut
    /// It is left out, because its records are in a joined sheet.  It keeps its notes, questions
    /// and odd rows.
    bool is_joined_part = false;
    bool has_cells_below = false;
    bool is_joined = false;  // see tables/layout/joined_sheets.hpp
    std::shared_ptr<const tables::SheetPicture> picture = {};  // of its whole sheet
    std::optional<std::size_t> heading_column = {};

    /// Whether this column of the sheet is one of the block.
    [[nodiscard]] bool has_column(std::size_t index) const {
        return index >= range.first_column && index + link_columns < columns.size() &&
               index != heading_column;
    }
    /// Whether the first column of a reference crosses the block.
    [[nodiscard]] bool has_cells(const sheets::Reference& other) const;
    /// Returns the number of the first row whose index satisfies the condition, or 0.
    [[nodiscard]] int find_row(const std::function<bool(std::size_t)>& condition) const;
};

/// Keeps only the name, the place and the picture of the block.
void leave_out(SheetSurvey& survey, std::optional<tables::Remark> why);

/// Returns the main table of each sheet, then the other blocks, and then the joined sheets.
/// Hidden sheets, and those beyond `limit_sheets`, are left out unless the user chooses them.
/// So is a sheet that cannot be read, is too large, can get no key, or is an index or notes, if
/// another one is a table.  It calls `tick` for each column, which may throw to stop it.  Throws
/// tables::ImportError.
std::vector<SheetSurvey> survey_file(std::string_view bytes, const Choices& choices,
                                     const std::function<void()>& tick);

/// An empty text leaves the decision to the cells.  Throws tables::ImportError.
Spellings parse_spellings(const std::string& date_order, const std::string& decimal_mark);

/// Throws tables::ImportError.
[[noreturn]] void refuse(const char* code, std::string message);

}  // namespace design
