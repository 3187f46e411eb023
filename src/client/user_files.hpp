// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

#include "base/json.hpp"

namespace client {

/// Returns the content of a file, or of stdin if `path` is "-".  Throws UsageError.
std::string read_text(const std::string& path);

/// Parses JSON that the user has written.  `name` says in error messages where the text is from.
/// Throws RefusedError with the line and the column of the mistake.
base::Json parse_user_json(std::string_view text, const std::string& name);

/// Throws std::runtime_error.
void write_text(const std::string& path, std::string_view text);

}  // namespace client
