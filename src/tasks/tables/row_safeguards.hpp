// SPDX-License-Identifier: Apache-2.0
// Checks for rows that the contract accepts, but that the user probably does not intend.
#pragma once
#include "client/argument_fields.hpp"
#include "client/node.hpp"
#include "tables/columns.hpp"
#include "tables/dry_runner.hpp"
#include "tables/import_row.hpp"

namespace tables {

/// Returns a version in the columns and types of today.  An old spelling that the row repeats
/// counts as the value that the row makes of it.
base::Json read_version(const base::Json& stored, const registers::Table& table,
                        const ImportRow& row);

/// Keeps in a corrected row what `refuse_reverting_row` would otherwise have to request.
void note_versions(const client::ListedRecord& record, const registers::Table& description,
                   ImportRow& row);

/// Whether the row fills a cell that was erased or emptied before a change of its type.  The record
/// then lacks the member, so only its versions tell.
bool fills_cleared_column(DryRunner& runner, const ImportRow& row);

/// Makes a row without a base faulty if it gives a cell an earlier value.  A private value that
/// cannot be read counts as equal if the other changes return to the same version.
void refuse_reverting_row(DryRunner& runner, const client::ArgumentFields& fields, ImportRow& row);

/// These two make a row faulty that would bring back a deleted record.
void refuse_deleted_record(ImportRow& row);
void refuse_deleted_records(const client::Node& node, DryRunner& runner, const RowList& rows);

}  // namespace tables
