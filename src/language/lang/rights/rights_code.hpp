// SPDX-License-Identifier: Apache-2.0
// Generates the statements that enforce rights by column and steps.
//
// `update` first finds the *obstacle* of each right for this caller and the stored record: "-" if
// the caller lacks its roles, otherwise the refusal of its condition, own key or reason, or "".
// Each column that then differs needs a right without an obstacle.  Columns with the same rights
// share one loop over their names, so a wide collection needs little more code than a narrow one.
//
// Deleting a record and creating it again would change every column, and reset each state.  So the
// note of a deleted record (storage_functions.hpp) gets `steps`, an object with a member for each
// column that had left its first state, and `create` demands a role that could have done as much.
#pragma once
#include <string>

#include "lang/registers/source_writer.hpp"

namespace lang {

/// Returns the message with which a right refuses a record.  Requires: it has a condition.
std::string name_unmet_condition(const Right& right, const Collection& collection);

// These write nothing unless the `update` of the collection is divided.  Each requires a valid
// declaration, and the variable `_key`.

/// Compares `_old` with `_stored`, which has the changes.
void write_update_rights(const Collection& collection, const File& file, SourceWriter& out);
/// Precedes the write of `record`.
void write_create_rights(const Collection& collection, const File& file, SourceWriter& out);
/// Follows the deletion of `_stored`.
void write_deleted_states(const Collection& collection, const File& file, SourceWriter& out);

/// Returns true if the collection has a divided `update` or a `read`.
bool has_partial_rights(const Collection& collection);
/// Writes the functions that these statements and those of moved_values.hpp call.
void write_rights_functions(const File& file, SourceWriter& out);

}  // namespace lang
