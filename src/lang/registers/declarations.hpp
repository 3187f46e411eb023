// SPDX-License-Identifier: Apache-2.0
// What the rules of a declared collection mean, and whether they make sense.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Returns null if the collection is not declared, or does not declare the member.
const MemberRules* find_rules(const Collection& collection, const std::string& member);

// These require a declared collection that has its type.

void check_declaration(const Collection& collection, const File& file,
                       std::vector<Diagnostic>& diagnostics);
/// Returns the values of the members that a record of an earlier version can lack.
base::Json list_defaults(const Collection& collection, const File& file);
std::vector<std::string> list_erasable_members(const Collection& collection);
/// Adds the right `erase` if the collection needs it.  It is that of `delete`, or else of `update`
/// or `create`, without the condition.
void add_erase_right(Collection& collection);
/// Returns a type that the records of all versions have, for `given`.
Type type_of_any_version(const Collection& collection, const File& file);

}  // namespace lang
