// SPDX-License-Identifier: Apache-2.0
// What the generated action `erase` clears, and who may call it.  All functions require a declared
// collection that has its type.
#pragma once
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "lang/registers/source_writer.hpp"

namespace lang {

/// Returns the members that are private or have private parts.
std::vector<std::string> list_erasable_members(const Collection& collection, const File& file);

/// Returns the names that `erase` takes: these members, and from generation 3 on the removed ones.
std::vector<std::string> list_erasable_names(const Collection& collection, const File& file);

using ErasedNames = std::vector<std::pair<std::string, std::string>>;
/// Pairs each of these names with each earlier name of its column.
ErasedNames list_names_erased_along(const Collection& collection, const File& file);

/// Returns the right from which an undeclared `erase` follows: `delete`, or else `update` or
/// `create`.  A right for any owner is not that of the owner, so it does not count.  Where
/// `update` is divided, only an unrestricted `delete` or `update` does.
const Right* find_erase_model(const Collection& collection, const File& file);

/// Returns those parts of the condition that are about the caller, if it has any.
std::optional<Condition> keep_terms_about_caller(const Condition& condition, const File& file);

/// Returns the right `erase` if the collection needs one and does not declare it.  It keeps only
/// those parts of its model's condition that are about the caller, because the state of a record
/// must not prevent an erasure.
std::optional<Right> derive_erase_right(const Collection& collection, const File& file);

/// Writes the statements that clear all private parts of a value.  Requires: it exists.
void write_clearing(const std::string& value, const Type& type, SourceWriter& out);

}  // namespace lang
