// SPDX-License-Identifier: Apache-2.0
// Running numbers: `key no: number "TR-{year}-{0000}";`.
//
// A *range* has the numbers of one organisation, if the collection is `owned`, and of one year, if
// the pattern has one.  The index has `{first, last}` under the SHA-256 of COLLECTION+ORGANISATION-
// YEAR: the first number that the contract has given, or 0, and the highest one in use.  A caller
// can supply any free number until the contract has given one, as a first import does.  Every
// number from `first` to `last` was given or skipped, so a free one among them is for the action
// that took it, or for a lost record that is entered again.
//
// The pattern is not part of that text, so a new pattern continues the numbers.
//
// A *number of the office* is a unique column beside the key: `no?: number "INV-{0000}" unique;`.
// Its ranges are under COLLECTION.MEMBER.  It began as a column that people typed, so it accepts
// any other text too, and a caller can skip ahead by supplying a number.
#pragma once
#include <string>
#include <vector>

#include "lang/cursor.hpp"
#include "lang/registers/source_writer.hpp"

namespace lang {

/// Whether a source can have this text after `number`.
bool is_number_pattern(const std::string& text);
/// These two parse the optional pattern after `number`, and return it.  They set the stored type.
std::string parse_number_type(Cursor& cursor, const Collection& collection, TypeExpr& type);
std::string parse_office_number_type(Cursor& cursor, TypeExpr& type);

/// Returns null if the collection has no running number.
const MemberRules* find_number(const Collection& collection);

/// The function that takes the next number, and returns it with the type of its member.
std::string name_numberer(const Collection& collection, const MemberRules& member,
                          const File& file);
/// The function that gets a new number as a text, and refuses it or counts it.  That of a number of
/// the office also gets the owner of its record.
std::string name_number_check(const Collection& collection, const MemberRules& member,
                              const File& file);
/// Whether `create` gives the member a number.  While a member replaces another one, the highest
/// number in use is not known yet.
bool gets_number(const Collection& collection, const MemberRules& member);

/// Writes both functions for each number, and sets `numberer` if the key is one.
void write_number_functions(Collection& collection, const File& file, SourceWriter& out);
/// Writes the actions `skip_COLLECTION_numbers`.  No source may become invalid through them.  So
/// the description does not list them, and one is left out if `functions` leave no room or have its
/// name.
void write_skip_actions(const std::vector<Function>& functions, const File& file,
                        SourceWriter& out);
/// Writes `__parse_digits`, if the file needs it.
void write_digit_parser(const File& file, SourceWriter& out);

}  // namespace lang
