// SPDX-License-Identifier: Apache-2.0
// Turns the declarations of a contract into ordinary functions and actions.  They are written as
// source and then parsed, so the checker and the generator treat them like all others.
#pragma once
#include <string>
#include <vector>

#include "lang/types.hpp"

namespace lang {

/// Sets the types of the collections.  If the file is a contract, it also adds the generated
/// functions, and lets each action check its `ref` arguments.  Returns the generated source.
std::string expand(File& file, TypeTable& types, std::vector<Diagnostic>& diagnostics);

}  // namespace lang
