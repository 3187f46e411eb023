// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string_view>

namespace templates {

/// Returns the texts of the files in contracts/, by their paths below that folder.
const std::map<std::string_view, std::string_view>& built_in_files();

}  // namespace templates
