// SPDX-License-Identifier: Apache-2.0
// The cells of a sheet, stored compactly: 8 bytes and the text for each cell that is not empty.
#pragma once
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace sheets {

/// Every cell of a CSV file is `text`.  The comments give the form of `Cell::value`.
enum class CellType : std::uint8_t {
    text,     // the same as `shown`
    number,   // -1234.5, without an exponent; 50% is 0.5
    date,     // 2004-02-29, or 2004-02-29T13:45:00 if it is not midnight
    time,     // 13:45:00; a duration can have more than 23 hours
    boolean,  // true or false
    error,    // the same as `shown`, such as #N/A
    formula,  // empty: the file has a formula but not its result, and `shown` is "="
};

enum class CellOrigin : std::uint8_t {
    entered,
    fetched,  // a text that a formula takes from another sheet
    formula,
    total,    // the sum or the average of cells above it
    summary,  // another formula that reads several other rows of its sheet, and not its own
};

/// Both texts are UTF-8 without U+0000.  They are neither normalised nor trimmed, except that CSV
/// loses the ASCII spaces outside its quotes.
struct Cell {
    /// A number is in its format, such as 000123.  One with more than 15 digits has an exponent,
    /// because spreadsheet programs drop the further digits.  A date of an .xlsx file is its value.
    std::string_view shown;
    std::string_view value;
    CellType type = CellType::text;
    CellOrigin origin = CellOrigin::entered;

    /// Whether somebody has entered its value, here or in another sheet.
    [[nodiscard]] bool is_entered() const {
        return !shown.empty() && (origin == CellOrigin::entered || origin == CellOrigin::fetched);
    }
};

class Rows;

/// A view of one row.  It is valid until its `Rows` is changed, moved or destroyed.
class Row {
  public:
    /// Returns the number that a spreadsheet program shows, from 1.
    [[nodiscard]] int number() const;
    /// In CSV, empty cells at the end count.  In a workbook, a row ends with its last value.
    [[nodiscard]] std::size_t size() const;
    /// Returns true if the user or a filter has hidden the row.
    [[nodiscard]] bool is_hidden() const;
    /// Returns an empty cell for a column from `size()` on.
    [[nodiscard]] Cell operator[](std::size_t column) const;
    /// Returns what the cells show, without the empty ones at the end.
    [[nodiscard]] std::vector<std::string> to_texts() const;

  private:
    friend class Rows;
    Row(const Rows& rows, std::size_t index) : rows_{&rows}, index_{index} {}

    const Rows* rows_;
    std::size_t index_;
};

/// The rows that have a value, in the order of their numbers.
class Rows {
  public:
    [[nodiscard]] std::size_t size() const { return rows_.size(); }
    [[nodiscard]] bool empty() const { return rows_.empty(); }
    [[nodiscard]] std::size_t text_bytes() const { return text_.size(); }
    [[nodiscard]] Row operator[](std::size_t index) const { return {*this, index}; }

    /// Adds a cell to the right of those that were added since
    /// `end_row`, unless it is empty.  Throws `Refusal` at a limit.
    void add_cell(int row_number, std::size_t column, const Cell& cell);
    /// Ends a row, and drops it if it is empty.  `size` is raised to include its last value.
    void end_row(int number, std::size_t size, bool is_hidden);

  private:
    friend class Row;
    struct StoredCell {
        std::uint32_t end;         // in `text_`, of what it shows and then its value
        std::uint16_t value_size;  // 0 for a text or an error
        std::uint8_t column;
        CellType type : 4;
        CellOrigin origin : 4;
    };
    struct StoredRow {
        std::uint32_t end;  // in `cells_`
        std::uint32_t size;
        int number;
        bool is_hidden;
    };
    [[nodiscard]] std::span<const StoredCell> find_cells(std::size_t index) const;
    [[nodiscard]] Cell load(const StoredCell& cell) const;

    std::string text_;
    std::vector<StoredCell> cells_;
    std::vector<StoredRow> rows_;
};

}  // namespace sheets
