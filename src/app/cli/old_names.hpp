// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

namespace cli {

/// Replaces the names that commands, options and parameters had in earlier releases.  `words` is
/// the command line without the program.  The help does not show these names.  Throws UsageError
/// for a name whose meaning no longer exists.
void replace_old_names(std::vector<std::string>& words);

}  // namespace cli
