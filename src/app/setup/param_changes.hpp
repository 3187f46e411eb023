// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"

namespace setup {

/// Returns an object with a member for each NAME=VALUE.  `params` has the names of all parameters.
/// Throws UsageError for another name, or if a value is not a whole number.
base::Json parse_param_changes(const std::vector<std::string>& changes, const base::Json& params);

}  // namespace setup
