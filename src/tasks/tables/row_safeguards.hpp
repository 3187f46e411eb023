// SPDX-License-Identifier: Apache-2.0
// Checks for rows that the contract accepts, but that the user probably does not intend.
#pragma once
#include "client/argument_fields.hpp"
#include "client/node.hpp"
#include "tables/columns.hpp"
#include "tables/dry_runner.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Keeps in a corrected row what `refuse_reverting_row` would otherwise have to request.
void note_versions(const client::ListedRecord& record, const registers::Table& description,
                   ImportRow& row);

/// Whether the row fills a cell that was erased or emptied before a change of its type.  The record
/// then lacks the member, so only its versions tell.
bool fills_cleared_column(DryRunner& runner, const ImportRow& row);

/// Makes the row faulty if an earlier version of its record has all values that the row changes.
/// If it has only some, the row gets a warning.
/// A private value that cannot be read counts as equal.  A row of an export also becomes faulty if
/// somebody has since changed the same member, or has deleted its record.
void refuse_reverting_row(DryRunner& runner, const client::ArgumentFields& fields, ImportRow& row);

/// Makes the row faulty if it would save a date before the year 1000, or a mistyped e-mail address.
/// A value that the record has already stays, so that its other columns can be corrected.
void refuse_mistyped_value(const client::ArgumentFields& fields, ImportRow& row);

/// Warns of each new record of the collection whose key looks like another, of the node or
/// of an earlier row.
void warn_of_similar_keys(const client::Node& node, const std::string& collection,
                          const RowList& rows);

/// Warns of a number that would move its series far, and of a look-alike in a unique column.
void warn_of_doubtful_identifiers(const client::Node& node, const ImportColumns& columns,
                                  RowList rows);

}  // namespace tables
