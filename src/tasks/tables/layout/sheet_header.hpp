// SPDX-License-Identifier: Apache-2.0
// Finds the names of the columns by the shape of a sheet alone, without the fields of an action.
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "sheets/rows.hpp"
#include "tables/layout/header_guess.hpp"

namespace tables {

/// Returns the index of the likeliest header.  Requires: there is a row.
std::size_t guess_header_index(const sheets::Rows& rows);

bool begins_header_of_two_rows(const sheets::Rows& rows, std::size_t index);

/// Makes one row of a header of two, with the number of the lower one.  `Sender` above `Name` gives
/// `Sender Name` if another group has a `Name` too.  `chosen_row` is the user's header, or 0; if it
/// is the upper row, nothing changes.  Throws sheets::Refusal at a limit of the rows.
void join_header_rows(sheets::Rows& rows, int chosen_row);

/// Leaves out the blank names at the end, and the heading of a legend.
std::vector<std::string> list_column_names(sheets::Row header);

}  // namespace tables
