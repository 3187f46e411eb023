// SPDX-License-Identifier: Apache-2.0
// A workbook often has a column for a member that the contract computes.  The import saves none of
// its cells, but tells the user of those that differ from the result.
#pragma once
#include <cstddef>
#include <vector>

#include "base/json.hpp"
#include "client/argument_fields.hpp"
#include "tables/columns.hpp"
#include "tables/import_row.hpp"

namespace tables {

struct ComputedColumn {
    client::ArgumentField field;  // as if the action took the member
    std::size_t column = 0;
};

/// Looks among the ignored columns for the names and labels of computed members.
std::vector<ComputedColumn> find_computed_columns(const ImportColumns& columns);

/// `record` is what the row leaves in the ledger.
void warn_of_computed_cells(ImportRow& row, const base::Json& record);

}  // namespace tables
