// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace base {

/// Fails with `bad_hex` unless each '%' is followed by two hex digits.
Result<std::string> percent_decode(std::string_view text);
/// Escapes all bytes except letters, digits and -._~, so that the result can be a segment of a path
/// or a value in a query.
std::string percent_encode(std::string_view text);

}  // namespace base
