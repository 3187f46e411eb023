// SPDX-License-Identifier: Apache-2.0
// What `config check` finds in settings that have the right types.
#pragma once
#include <string>
#include <vector>

#include "cli/settings.hpp"

namespace cli {

/// Returns a sentence for each address or file that will not work.
std::vector<std::string> find_setting_problems(const Configuration& configuration);

/// Other programs may use variables that begin with JOTCHAIN_, so only names that resemble that of
/// a setting are reported.
std::vector<std::string> find_mistyped_variables(const Configuration& configuration);

}  // namespace cli
