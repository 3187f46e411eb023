// SPDX-License-Identifier: Apache-2.0
// Turns the declarations of a contract into ordinary functions and actions.  They are written as
// source and then parsed, so the checker and the generator treat them like all others.
#pragma once
#include <cstddef>
#include <string>
#include <vector>

#include "contract/parts.hpp"
#include "lang/types.hpp"

namespace lang {

/// Returns how many actions the file can have.  Each becomes a program of its own.
inline std::size_t limit_actions(const File& file) {
    return file.has_parts() ? contract::kPartedFunctionsMax : 64;
}

/// Sets the types of the collections.
void resolve_collections(File& file, TypeTable& types);

/// If the file is a contract, this adds the generated functions, and lets each action check its
/// `ref` arguments.  Returns the generated source.  Requires: the collections have their types.
std::string expand(File& file, TypeTable& types, std::vector<Diagnostic>& diagnostics);

}  // namespace lang
