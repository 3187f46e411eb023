// SPDX-License-Identifier: Apache-2.0
// A header is the row that does not look like the rows below it: it has names above their numbers,
// dates and codes.
#pragma once
#include <cstddef>
#include <string_view>
#include <vector>

#include "tables/layout/usual_row.hpp"

namespace tables {

inline constexpr std::size_t kTitleRowsMax = 100;

struct HeaderGuess {
    std::size_t index = 0;
    int names = 0;             // its cells that cannot be values of their columns
    bool is_doubtful = false;  // it looks like a record
};

/// Requires: there is a row.
HeaderGuess guess_header(const Grid& grid);

/// Returns true for `Name` and `Date`.
bool is_usual_name(std::string_view cell);
/// Whether a cell of the row begins or ends with such a name.
bool has_usual_name(const Grid& grid, sheets::Row row);

/// Whether the cells of a row are 1, 2, 3 or A, B, C and so on, as in printed forms.
bool numbers_columns(const Grid& grid, sheets::Row row);

/// Beside `Ann Lee`, the word `absent` is hardly the name of a column.  Requires: the row has a
/// cell.
bool has_lower_case_names(const Grid& grid, sheets::Row row, const std::vector<UsualCell>& usual);

/// Whether most cells of a row are the names of their columns.
bool repeats_names(const Grid& grid, sheets::Row row, sheets::Row header);

}  // namespace tables
