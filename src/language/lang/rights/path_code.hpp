// SPDX-License-Identifier: Apache-2.0
// Turns the paths in the condition of a writing right into reads of the referenced records.
#pragma once

#include <optional>
#include <string>

#include "lang/syntax.hpp"

namespace lang {

/// Says why the contract could not enforce a path.  The other functions require that it can.
std::optional<Diagnostic> find_path_error(const Condition& condition, const Collection& collection,
                                          const File& file);

/// Returns the condition as an expression about the variable `record`.  It is false if a member on
/// a path is absent, unless the condition tests that with `exists`.
std::string write_right_condition(const Condition& condition, const Collection& collection,
                                  const File& file, const std::string& record);

/// Returns the test whether `_stored` has the references of `_old` with which the paths begin, or
/// an empty text if none can change.  After a change, the right must also hold for `_stored`, or a
/// caller could move a record out of its reach and into that of a colleague.
std::string write_kept_references_test(const Condition& condition, const Collection& collection,
                                       const File& file);

}  // namespace lang
