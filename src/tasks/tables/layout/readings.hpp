// SPDX-License-Identifier: Apache-2.0
// Compares the few ways in which the cells of a sheet can be read as tables.
//
// The first guess of a header or a border comes from the shape of a few rows.  Here each reading is
// weighed by what comes of it: each sign of a misreading adds to its weight, and the lightest one
// is taken.  If another one weighs about the same, the user is asked.
#pragma once
#include <cstddef>
#include <cstdint>
#include <optional>

#include "tables/layout/header_guess.hpp"

namespace tables {

enum class Relation : std::uint8_t { same_table, doubtful, other_table };

struct HeaderChoice {
    std::size_t index = 0;
    std::optional<std::size_t> rival = {};  // a later row that is as likely
};

/// `guess` is the index of the row that `guess_header` has found.
HeaderChoice choose_header(const Grid& grid, std::size_t guess);

/// Relates a table to the rows after an empty one.  Both begin with their likeliest headers, and
/// `guess` is that of `lower`.  `has_groups` says that the sheet has many empty rows.
Relation relate_rows(const Grid& upper, const Grid& lower, const HeaderGuess& guess,
                     bool has_groups);

struct TableEnd {
    std::size_t column = 0;  // after the last one of the table
    bool is_doubtful = false;
};

/// Finds out whether the last columns, which have no names, are a calculation that touches the
/// table.  The table begins with its header.
TableEnd choose_table_end(const Grid& table);

}  // namespace tables
