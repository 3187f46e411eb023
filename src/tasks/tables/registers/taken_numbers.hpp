// SPDX-License-Identifier: Apache-2.0
// A first import brings its own running numbers.  If one of its rows is faulty, the contract may
// give that number to the record of a colleague.  The corrected row must not replace this record.
#pragma once
#include "client/node.hpp"
#include "tables/columns.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Makes a row faulty if it would correct a record whose number the contract has given, although it
/// looks like a row of the first import.  A row with a revision, and each row of an `update`, means
/// its record.  It sends one request for each range.
void refuse_taken_numbers(const client::Node& node, const ImportColumns& columns,
                          const RowList& rows);

}  // namespace tables
