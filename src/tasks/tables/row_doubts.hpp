// SPDX-License-Identifier: Apache-2.0
// A doubt says that a row is probably wrong, although the contract would take it.  The import
// leaves such a row out until the user insists.  Most doubts come from the file, and the others
// from the dry runs of the node (api/admission/doubts.hpp).  Until `settle_doubts`, all are among
// the warnings of their rows.
#pragma once
#include <string>

#include "api/admission/doubts.hpp"
#include "tables/columns.hpp"
#include "tables/dry_runner.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Takes the value of `--force`, with the codes of the node and of files.  Throws UsageError.
api::Force parse_import_force(const std::string& text);

/// Adds a doubt of the node to the row that it is about.
void add_node_doubt(const ImportColumns& columns, const base::Json& doubt, ImportRow& row);

/// A request has only some of the rows, and their order means nothing.  So these two apply the
/// rules of the node to the whole file.  `organisation` is that of the wallet.
void find_number_jumps(const client::Node& node, const ImportColumns& columns,
                       const std::string& organisation, const RowList& rows);
void find_look_alike_rows(DryRunner& runner, const ImportColumns& columns, const RowList& rows);

/// Makes each row faulty that has a doubt, unless `force` answers it or the row is kept.  A doubt
/// about a cell counts only if its value would be saved.  The rows must be sorted by level.
void settle_doubts(const ImportColumns& columns, const api::Force& force, const RowList& rows);

}  // namespace tables
