// SPDX-License-Identifier: Apache-2.0
// Finds the rows of a table that do not look like its records.
//
// A row is left out only if it is a total, a note, a heading or a part of the header.  One that
// merely lacks cells, or has a text of another shape, stays a record and is marked.  The user sees
// both in the picture of the sheet, so further rules would gain little.
#pragma once
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "tables/layout/usual_row.hpp"
#include "tables/remark.hpp"

namespace tables {

enum class Oddity : std::uint8_t {
    prepared,   // it has only formulas or a running number, so nobody needs to be asked
    numbering,  // it has the numbers of the columns, so nobody needs to be asked either
    header,
    total,
    heading,
    other,
    apart,    // it would fit, but it follows the end of the table
    unusual,  // it is a record
};

struct OddRow {
    sheets::Row row;
    Oddity oddity;
};

/// `body` has the rows below the header, none of which is blank.  The time is linear in the cells.
std::vector<OddRow> find_odd_rows(const Grid& body, const std::optional<sheets::Row>& header,
                                  std::span<const int> merged_rows);

Remark describe_oddity(Oddity oddity);

}  // namespace tables
