// SPDX-License-Identifier: Apache-2.0
// Reads one number as people write it: 1.200,00 or 1,200 or 120.0.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace text {

enum class DecimalMark : std::uint8_t { point, comma };

/// Returns the number as JSON has it, such as -1200 or 1.2, or nothing if the text is none.
std::optional<std::string> read_local_number(std::string_view cell, DecimalMark decimal_mark);

}  // namespace text
