// SPDX-License-Identifier: Apache-2.0
// A row is a record because it looks like the other rows of its table.
//
// Each way in which a row differs from the usual row counts against it, and an id like those of the
// others counts for it.  No single difference decides, because a record may be incomplete or have
// one odd cell.  Only a row that is computed from the others, or repeats the header, needs no
// second one.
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
