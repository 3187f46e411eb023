// SPDX-License-Identifier: Apache-2.0
// Decides which empty columns and rows part two blocks, and which only group the parts of one.
#pragma once
#include <optional>
#include <vector>

#include "tables/layout/table_selection.hpp"

namespace tables {

/// The cells of two blocks that may also be one table.
struct JoinedRange {
    sheets::CellRange range;
    bool is_stacked = false;  // one is below the other, and not beside it

    bool operator==(const JoinedRange&) const = default;
};

struct AreaPart {
    sheets::CellRange range;
    bool is_doubtful = false;  // it may continue the table above it
    std::optional<JoinedRange> joined = {};
};

/// Both require that the area has a cell.  They return at least one part, and none is empty.
std::vector<AreaPart> split_by_columns(const sheets::Rows& rows, const Area& area);
std::vector<AreaPart> split_by_rows(const Area& area);

}  // namespace tables
