// SPDX-License-Identifier: Apache-2.0
// A row without a running number names no record, so only its values show that it is stored.
#pragma once
#include "client/node.hpp"
#include "client/records.hpp"
#include "tables/columns.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Warns of each row without a number that equals a record in all columns of the file.  A record
/// counts for one row, and a value that `reader` cannot show equals nothing.  A row that was
/// refused because it lacks a number then names the record.
void warn_of_equal_records(const client::Node& node, client::RecordReader& reader,
                           const ImportColumns& columns, const RowList& rows);

}  // namespace tables
