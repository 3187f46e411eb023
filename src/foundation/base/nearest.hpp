// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>
#include <vector>

namespace base {

/// Returns the word of `known` that was probably meant by a mistyped one, or an empty string.  It
/// is the one with the fewest letters changed, missing, added or swapped with a neighbour.  At most
/// a third of the letters may be wrong, but always one.
std::string closest_match(std::string_view typed, const std::vector<std::string>& known);

}  // namespace base
