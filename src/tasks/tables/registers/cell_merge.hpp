// SPDX-License-Identifier: Apache-2.0
// Merges a row of an export into its record, which colleagues may have changed since.
//
// Each cell has three values: that of the file, the present one, and the *base*, which the record
// had in the exported revision.  A cell that still has its base was not edited, so the present
// value stays.  A cell that both sides have changed is a conflict.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "client/argument_fields.hpp"
#include "client/records.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// A doubt about a file that may have an empty cell in place of a mark.
inline constexpr const char* kEmptiesPrivateCode = "empties_private";

struct CellMerge {
    std::set<std::string> unedited;  // the paths of the fields that keep their present values
    std::vector<CellConflict> conflicts;
};

/// `after` is the record as the row alone would leave it.  `reader` is that of its table.
CellMerge merge_cells(const client::ArgumentFields& update, const client::ListedRecord& record,
                      const base::Json& after, const ImportRow& row, client::RecordReader& reader);

/// Makes the row faulty.
void refuse_conflicts(std::vector<CellConflict> conflicts, ImportRow& row);

}  // namespace tables
