// SPDX-License-Identifier: Apache-2.0
// Recognises valid UTF-8 that an earlier program has damaged.  The results are good for warnings.
#pragma once
#include <string_view>

namespace text {

/// Returns true if the text looks as if it was once read in a wrong encoding: `ZoÃ«`, `Wa³êsa`.
bool looks_garbled(std::string_view utf8);

/// Returns true if the text looks as if it was saved in an encoding that lacks some of its letters:
/// `Micha?`.  In prose, and in a text that begins like a question, a word may end with `?`.
bool may_have_lost_letter(std::string_view utf8, bool is_prose);

}  // namespace text
