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
// revisions.  So an update of the deleted record cannot change the new one.  From generation 3 on,
// only the last owner can use the key again if the collection has a history or values to erase.
// sign_offs.hpp and numbers.hpp describe what else the index has.
//
// Stored indexes depend on these texts, so they must never change.
#pragma once
#include <string>

#include "lang/registers/source_writer.hpp"
#include "lang/types.hpp"

namespace lang {

std::string name_index(const File& file);
/// Returns the name of a generated function of the collection.  `__` gives that of its type.
std::string name_generated(const std::string& prefix, const Collection& collection,
                           const File& file);
/// Returns COLLECTION.MEMBER, with the oldest name of the member.  The index counts under this
/// name.
std::string name_counted(const Collection& collection, const std::string& member);
/// Returns the expression for the text whose hash is in the index while a unique value is in use.
std::string write_unique_text(const std::string& counted, const std::string& owner,
                              const std::string& value);
/// Returns the expression for the key of a note.  `key` is that for the record's.
std::string write_note_key(const Collection& collection, const std::string& key);
/// Declares `existed` and `old` in a function that has `key` and `record`.
void write_old_record(const Collection& collection, SourceWriter& out);
/// Returns the test whether `old` and `record` differ in a member, or without a name at all.
std::string write_difference_test(const Field& member);

/// Returns the test whether a member is present and, if it is private, has not been cleared.
std::string write_presence_test(const std::string& record, const Field& member);

/// Names the functions in the collections that need them, and adds the index to the file if it
/// needs one.  Requires: the collections have their types, and valid declarations.
void write_storage_functions(File& file, TypeTable& types, SourceWriter& out);

}  // namespace lang
