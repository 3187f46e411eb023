// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

namespace text {

/// Returns the same bytes for texts that differ only in capitals and small letters.
std::string fold_case(std::string_view utf8);

}  // namespace text
