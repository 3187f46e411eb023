// SPDX-License-Identifier: Apache-2.0
// Reads the references to cells in formulas, as .xlsx and .ods files write them.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "sheets/rows.hpp"

namespace sheets {

inline constexpr std::uint64_t kRowNumberMax = 1 << 24;  // that of LibreOffice

/// Rows count from 1, and columns from 0.  The last ones are included.
struct CellRange {
    std::uint64_t first_row, last_row, first_column, last_column;

    bool operator==(const CellRange&) const = default;
};

struct Reference {
    std::string sheet;  // empty for that of the formula
    CellRange range;
};

/// Reads `B2`, `B:B`, `'My lists'!$A$1:$A$4` or `[$Lists.$A$1:.$A$4]`.
std::optional<Reference> parse_reference(std::string_view text);

/// Returns an address such as AB12.
std::string write_address(std::uint64_t row, std::uint64_t column);

/// Returns `A1:D4`, or `A1` for one cell.
std::string write_range(const CellRange& range);

/// Returns the formula of a copy that is `rows` further down and `columns` further right.
std::string move_formula(std::string_view formula, std::int64_t rows, std::int64_t columns);

CellOrigin classify_formula(std::string_view formula, CellType result, std::uint64_t row,
                            std::uint64_t column);

}  // namespace sheets
