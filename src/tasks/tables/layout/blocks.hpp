// SPDX-License-Identifier: Apache-2.0
// Splits a sheet into blocks: by the tables that it declares, and then by empty columns and rows.
//
// People also use empty columns and rows to group the parts of one table.  So the columns after an
// empty one stay in the block if they have the same rows, and the rows after an empty one unless
// they have a header of their own.  Each cell of the sheet is in exactly one block.
#pragma once
#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include "sheets/sheet.hpp"
#include "tables/layout/block_borders.hpp"

namespace tables {

struct Block {
    sheets::CellRange range;
    std::size_t cells = 0;
    int header_row = 0;  // the lower one of two; 0 in titles, and in a table that declares none
    bool is_titles = false;
    bool has_clear_header = false;     // its names cannot be values
    bool has_doubtful_header = false;  // it may be a record, or a line of a form
    std::optional<sheets::DeclaredTable> declared = {};
    std::optional<JoinedRange> joined = {};
    int rival_header_row = 0;  // a later row that is as likely to be the header
};

/// The first blocks are the user's `chosen` tables, with exactly these ranges.  The others follow
/// from top to bottom.  The time is linear in the cells.  Throws ImportError if chosen tables
/// overlap.
std::vector<Block> find_blocks(const sheets::Sheet& sheet,
                               std::span<const sheets::CellRange> chosen);

}  // namespace tables
