// SPDX-License-Identifier: Apache-2.0
// Decides which empty columns and rows part two blocks, and which only group the parts of one.
#pragma once
#include <optional>
#include <vector>

#include "tables/layout/table_selection.hpp"

namespace tables {

struct AreaPart {
    sheets::CellRange range;
    bool is_doubtful = false;                      // it may continue the table above it
    std::optional<sheets::CellRange> joined = {};  // see `Block`
};

/// Both require that the area has a cell.  They return at least one part, and none is empty.
std::vector<AreaPart> split_by_columns(const sheets::Rows& rows, const Area& area);
std::vector<AreaPart> split_by_rows(const Area& area);

}  // namespace tables
