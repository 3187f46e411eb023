// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <vector>

#include "lang/syntax.hpp"

namespace lang {

/// Returns a warning for each private member that the file stores and none of its actions clears.
/// Nodes could never delete such a value.  Requires a file that the checker has accepted.
///
/// An action clears a member if it deletes a record of the collection, or replaces one by a literal
/// without the member, or both writes to the collection and sets a member of this name to `none` or
/// `[]`.  The search compares names and does not follow values, so it can miss a warning.
std::vector<Diagnostic> find_uncleared_members(const File& file);

}  // namespace lang
