// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "sheets/sheet.hpp"

namespace sheets {

/// Returns the text of a CSV file in UTF-8, without a byte order mark, and sets the members of
/// `sheet` that describe its encoding.  A mark wins over `chosen`.  Throws `Refusal`.
std::string decode_csv(std::string_view bytes, const std::string& chosen, Sheet& sheet);

}  // namespace sheets
