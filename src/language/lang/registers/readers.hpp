// SPDX-License-Identifier: Apache-2.0
// `private(owner, buyer)`: the organisations that a private value is for.
//
// The signed call names the readers of all its values in `@readers`, and no contract can add one.
// So the writer of a collection can only refuse a call that lacks one, and the schema of that
// argument tells clients where to find them.
#pragma once
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "lang/registers/source_writer.hpp"

namespace lang {

/// Returns the further readers of a private value, or of the items of a list.
const std::vector<std::string>& list_readers(const Type& type);

/// Returns the first mistake in the readers of its members.  Requires: the collection has its type.
std::optional<Diagnostic> check_readers(const Collection& collection);

/// Returns the list of readers for the schema of an action, or the first mistake in its
/// parameters.  It is empty for a function.  Requires: the checker has set the types of both.
std::expected<base::Json::Array, Diagnostic> describe_readers(const Function& action,
                                                              const File& file);

/// Writes the statements about one member in a function that has `key`, `record`, `existed` and
/// `old`.  It writes nothing unless the member has further readers.
void write_readers_check(const Collection& collection, const Field& member, const File& file,
                         SourceWriter& out);
/// Writes `__find_missing`, if the file needs it.
void write_reader_search(const File& file, SourceWriter& out);

}  // namespace lang
