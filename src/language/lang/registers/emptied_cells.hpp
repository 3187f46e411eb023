// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

/// Warns of each `exists` that takes an emptied or erased private member for one with a value.
/// Requires a checked file.
///
/// A function or a condition gets no warning if it also reads or clears a member of this name,
/// because that needs the `exists`.  The search does not follow values, so it can miss a warning.
/// Nodes evaluate views, reading rights and derived columns, and can tell an emptied cell.
std::vector<Diagnostic> find_tests_of_emptied_cells(const File& file);

}  // namespace lang
