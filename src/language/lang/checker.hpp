// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <vector>

#include "lang/types.hpp"

namespace lang {

/// Whether every path through the statements ends with `return` or `fail`.
bool always_returns(const std::vector<Statement>& body);

/// Checks a file and sets the members of the tree that belong to the checker.  Replaces names of
/// constants by their values.  If it reports an error, the tree must not be used.
/// Returns the warnings.  Requires: `expand` has set the types of the collections.
std::vector<Diagnostic> check(File& file, TypeTable& types, std::vector<Diagnostic>& diagnostics);

}  // namespace lang
