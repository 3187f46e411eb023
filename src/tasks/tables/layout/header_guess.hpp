// SPDX-License-Identifier: Apache-2.0
// A header is the row that does not look like the rows below it: it has names above their numbers,
// dates and codes.
#pragma once
#include <cstddef>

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

/// Whether most cells of a row are the names of their columns.
bool repeats_names(const Grid& grid, sheets::Row row, sheets::Row header);

}  // namespace tables
