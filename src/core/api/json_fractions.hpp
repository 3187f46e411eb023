// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

namespace api {

/// Turns each number with a fraction in a JSON text into a string, because base::Json has none.
std::string quote_fractions(std::string_view text);

}  // namespace api
