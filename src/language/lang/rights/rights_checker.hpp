// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

/// Reports each right by column, step and `read` that could not be enforced.  Requires: the rest of
/// the declaration is valid.
void check_partial_rights(const Collection& collection, const File& file,
                          std::vector<Diagnostic>& diagnostics);

/// Warns of the written code that changes what such rights protect.  Requires a checked file.
std::vector<Diagnostic> find_unbound_writes(const File& file);

}  // namespace lang
