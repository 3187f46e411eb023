// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <string>
#include <string_view>
#include <vector>

#include "lang/diagnostic.hpp"

namespace lang {

/// Returns the source with the usual indentation and spaces.  Each token and each comment stays
/// unchanged and on its line.  Refuses only a source that cannot be split into tokens.
std::expected<std::string, std::vector<Diagnostic>> format_source(std::string_view source);

}  // namespace lang
