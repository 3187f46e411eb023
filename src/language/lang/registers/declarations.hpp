// SPDX-License-Identifier: Apache-2.0
// What the rules of a declared collection mean, and whether they make sense.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Returns null if the collection is not declared, or does not declare the member.
const MemberRules* find_rules(const Collection& collection, const std::string& member);

/// Returns true if the generated `create` or `update` has the member in its argument `record`.
bool is_taken_by(std::string_view verb, const MemberRules& member);

/// Reports each declaration that the generation of the file lacks.
void check_generation(const File& file, std::vector<Diagnostic>& diagnostics);

// These require a declared collection that has its type.

void check_declaration(const Collection& collection, const File& file,
                       std::vector<Diagnostic>& diagnostics);
/// Returns the literal values after `default` and `initial`.
base::Json list_source_defaults(const Collection& collection, const File& file);
/// Returns the values of the members that a record of an earlier version can lack.
base::Json list_defaults(const Collection& collection, const File& file);
/// Returns a type that the records of all versions have, for `given`.
Type type_of_any_version(const Collection& collection, const File& file);

}  // namespace lang
