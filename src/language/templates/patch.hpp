// SPDX-License-Identifier: Apache-2.0
// Applies a patch in the format of RCS, which `diff -n FROM TO` writes.  `d7 2` deletes two lines
// from line 7 on, and `a9 3` adds the next three lines of the patch after line 9.  All numbers are
// those of FROM.  Unlike a unified diff, it does not repeat the lines that it deletes.
#pragma once
#include <optional>
#include <string>
#include <string_view>

namespace templates {

/// Returns nothing if the patch is malformed, or names lines that the text lacks.
std::optional<std::string> apply_patch(std::string_view text, std::string_view patch);

}  // namespace templates
