// SPDX-License-Identifier: Apache-2.0
// Generates the functions through which a contract reads, writes and deletes records.  All rules of
// a collection are in them, so they hold for every action.
//
// The machine cannot iterate over a collection.  So `unique` and `ref` keep counts in one hidden
// collection, the index.  The key of a count is the SHA-256 of one of these texts, in which MEMBER
// is the oldest name of the member:
//
//     COLLECTION.MEMBER/KEY              how often the member refers to the record KEY
//     COLLECTION.MEMBER=[OWNER,VALUE]    how many records of this owner have this value
//
// The deletion of a declared record leaves a note with its last `revision` and its `owner` under
// the SHA-256 of COLLECTION#KEY.  The next record with this key removes the note, and continues the
// revisions.  So an update of the deleted record cannot change the new one.
//
// Stored indexes depend on these texts, so they must never change.
#pragma once
#include "lang/registers/source_writer.hpp"
#include "lang/types.hpp"

namespace lang {

/// Names the functions in the collections that need them, and adds the index to the file if it
/// needs one.  Requires: the collections have their types, and valid declarations.
void write_storage_functions(File& file, TypeTable& types, SourceWriter& out);

}  // namespace lang
