// SPDX-License-Identifier: Apache-2.0
// Computed members: `valid_until = day + 365 days;`.
//
// The result of a formula follows from its text and from the record alone.  So a record is up to
// date if it was written after that text was registered, which is all that the read model checks.
// Only `erase` and `unsign` compute nothing, because a formula without a result must not stop them.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "lang/registers/source_writer.hpp"

namespace lang {

/// Checks what the formulas use, replaces their constants by values, and gives each computed member
/// without a type that of its formula.  Requires: the file has no syntax errors.
void resolve_formulas(File& file, std::vector<Diagnostic>& diagnostics);

bool has_formulas(const Collection& collection);

// These require a declared collection that has its type.

/// Returns the right `recompute`, or else `update`, or else `create`, or null.
const Right* find_recompute_model(const Collection& collection);
/// Returns the right `recompute` if the collection needs one and does not declare it.  The state of
/// a record must not keep it outdated, so its condition is only about the caller.
std::optional<Right> derive_recompute_right(const Collection& collection, const File& file);

/// Returns true if a check needs only the record as it is given.  Such a check can refuse a record
/// for which a formula has no result.
bool can_precede_formulas(const Condition& check, const Collection& collection, const File& file);

/// The function that gets a key and a record, and returns the record with its computed members.
std::string name_computer(const Collection& collection, const File& file);
void write_computer(const Collection& collection, const File& file, SourceWriter& out);

}  // namespace lang
