// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

namespace base {

/// Replaces control characters, except tabs and line breaks, and characters that change the
/// direction of text, by JSON escapes.  Anyone who can write a record can put them into it, and a
/// terminal that interprets them could show false text.  Canonical JSON keeps its value.
std::string escape_invisible(std::string_view text);

}  // namespace base
