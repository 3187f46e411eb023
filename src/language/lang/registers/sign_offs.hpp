// SPDX-License-Identifier: Apache-2.0
// Generates the code that keeps a sign-off true (SPEC, section 15, "What a statement shows").
//
// Each write of a collection with sign-offs passes a function that takes them from the stored
// record, so no source can set one.  Only `sign`, `unsign` and `erase` write without it.
//
// For `not author`, the index has `{authors}` under the SHA-256 of COLLECTION.SIGN_OFF!KEY: the
// wallets that have changed a signed member, the latest first.  Signing adds `signed`, and the next
// change then begins a new list.  So an author cannot sign a record whose sign-off was withdrawn.
// This describes generation 3.  signed_writes.hpp has the guard and the authors of later ones.
#pragma once
#include <string>

#include "lang/registers/source_writer.hpp"

namespace lang {

/// Returns null if the collection has no sign-off with this name.
const SignOff* find_sign_off(const Collection& collection, const std::string& name);

std::string write_lock_refusal(const Collection& collection, const SignOff& sign_off);

/// Returns the expression for the key of a list of authors.  `key` is that for the record's.
std::string write_authors_key(const Collection& collection, const SignOff& sign_off,
                              const std::string& key);

/// Writes the function that says whether two records differ in a signed member, and the one through
/// which all writes pass.  It calls the collection's `writer`, and takes its place.
void write_sign_off_guard(Collection& collection, const File& file, SourceWriter& out);
/// Writes the statements that precede the deletion of the record `old` with the key `key`.
void write_sign_off_deletion(const Collection& collection, const File& file, SourceWriter& out);
/// Writes `__add_author` and `__accept_signer`, if the file needs them.
void write_author_functions(const File& file, SourceWriter& out);

}  // namespace lang
