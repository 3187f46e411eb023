// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

/// Returns a warning for each division of two integers whose result is rounded or becomes a
/// decimal, as in `round(km / 4, 2)`.  Requires a file that the checker has accepted.
std::vector<Diagnostic> find_whole_quotients(const File& file);

}  // namespace lang
