// SPDX-License-Identifier: Apache-2.0
// Learns what the rows of a table look like, without the fields of an action.
#pragma once
#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sheets/rows.hpp"
#include "sheets/sheet.hpp"

namespace tables {

enum class CellLook : std::uint8_t {
    blank,
    any,  // an error, or a sign for a missing value, such as `-`
    words,
    remark,  // `(kg)`, `Source: the office`, `* part time` or `-----`
    code,    // `K-17`, or an e-mail address
    number,
    date,  // or a time
};

/// A text that reads as a number or a date has that look, so the format of the file does not
/// matter.
CellLook find_look(const sheets::Cell& cell);

/// Returns `Aa Aa` for `Ann Lee`, and `A-0` for `KL-17`.
std::string outline_text(std::string_view text);

/// The cells of some rows, in the columns from `begin` up to `end`.  It does not own the rows.
struct Grid {
    std::span<const sheets::Row> rows;
    std::size_t begin = 0;
    std::size_t end = sheets::kColumnsMax;

    /// Returns up to `count` rows from the index `first` on.
    [[nodiscard]] Grid slice(std::size_t first, std::size_t count = std::dynamic_extent) const;
    /// Returns the columns that a row fills.
    [[nodiscard]] std::vector<std::size_t> list_filled(sheets::Row row) const;
    [[nodiscard]] bool follows_empty_row(std::size_t index) const;
};

struct UsualCell {
    CellLook look = CellLook::blank;  // `any` if no look prevails
    bool is_filled = false;           // in nearly all rows
    bool is_computed = false;
    bool is_summary = false;  // its formula reads other rows, as that of a total does
    std::size_t count = 0;    // of the cells from which it was learned
    std::map<std::string, std::size_t> outlines = {};
    std::map<std::string_view, std::size_t> values = {};

    /// Whether its look tells a value from a name or a label.
    [[nodiscard]] bool is_typed() const;
    /// Whether the cell has this look, and that is more than words.
    [[nodiscard]] bool confirms(const sheets::Cell& cell) const;
    [[nodiscard]] bool contradicts(CellLook other) const;
    [[nodiscard]] std::size_t count_outline(std::string_view text) const;
    /// Whether a text has several words, which are written as in most cells.
    [[nodiscard]] bool resembles_phrase(std::string_view text) const;
};

/// Returns a cell for each column up to `grid.end`.  It learns from the fuller half of a sample of
/// the rows, because titles, totals and notes are in the other half.
std::vector<UsualCell> learn_usual_row(const Grid& grid);

}  // namespace tables
