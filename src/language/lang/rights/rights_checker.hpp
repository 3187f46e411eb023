// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

/// Reports each right by column, step, `read` and path that could not be enforced.  It does nothing
/// after an error, because it needs valid declarations.
void check_rights(const File& file, std::vector<Diagnostic>& diagnostics);

/// Warns of the written code that changes what such rights protect.  Requires a checked file.
std::vector<Diagnostic> find_unbound_writes(const File& file);

}  // namespace lang
