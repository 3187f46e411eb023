// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace cli {

// Functions for the help and for generated documents.

/// Breaks a text into lines of at most `width` columns.
std::string wrap_text(std::string_view text, std::size_t width);
std::string join_texts(const std::vector<std::string>& texts, std::string_view separator);
/// Replaces each occurrence of `from`, which must not be empty.
std::string replace_texts(std::string text, std::string_view from, std::string_view to);

}  // namespace cli
