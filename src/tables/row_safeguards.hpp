// SPDX-License-Identifier: Apache-2.0
// Checks for rows that the contract accepts, but that the user probably does not intend.
#pragma once
#include "client/argument_fields.hpp"
#include "tables/dry_runner.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Makes the row faulty if an earlier version of its record has all values that the row changes.
/// A private value that cannot be read counts as equal.
void refuse_reverting_row(DryRunner& runner, const client::ArgumentFields& fields, ImportRow& row);

/// Warns of each new record of the reader's collection whose key differs from another only in case.
void warn_of_similar_keys(client::RecordReader reader, const RowList& rows);

}  // namespace tables
