// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string_view>
#include <vector>

namespace lang {

/// Cuts a source into the texts of its source parts.  The content of a line decides whether a part
/// ends after it, so an edit changes only the parts around it.  Requires: the source is UTF-8.
std::vector<std::string_view> cut_source(std::string_view source);

}  // namespace lang
