// SPDX-License-Identifier: Apache-2.0
// A role that reads the rows of one district, and may change the district of any row, reads all.
#pragma once
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

/// Returns an error if a role can make the condition of its own `read` right come true for a row
/// that it could not read.  Requires: the rights are otherwise valid.
std::vector<Diagnostic> find_self_grants(const Collection& collection, const File& file);

}  // namespace lang
