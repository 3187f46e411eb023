// SPDX-License-Identifier: Apache-2.0
// A write of a whole record to an `owned` collection ignores the `owner` in the value, because it
// may come from an argument or from the record of another organisation.  But if the source itself
// has set `owner`, its author means to hand the record over.
#pragma once
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

/// Returns the writes whose value can have an `owner` that the source has set.  It follows values
/// through variables, parameters and results, but ignores the order of statements.
std::vector<Statement*> find_handovers(File& file);

}  // namespace lang
