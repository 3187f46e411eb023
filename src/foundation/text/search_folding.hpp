// SPDX-License-Identifier: Apache-2.0
// Removes the differences between texts that a search ignores.  The rules depend on the script, and
// not on the language.
#pragma once
#include <string>
#include <string_view>

namespace text {

// Besides letters, marks and digits, a folded text has only spaces and these characters.  Each
// marks something that people write in two ways.
inline constexpr char kFoldedApostrophe = '\'';  // `O'Brien` or `OBrien`
inline constexpr char kFoldedHyphen = '-';  // `Jean-Luc` or `JeanLuc`; `山田 太郎` or `山田太郎`
inline constexpr char kFoldedUmlaut = ':';  // after the vowel: `Muller` or `Mueller`

/// Returns the words of a text without case and optional marks, with one separator between them.
/// A word is either all in scripts without spaces, or has no character of them.
std::string fold_for_search(std::string_view utf8);

/// Whether a folded word is in a script whose words and names can follow each other without
/// spaces, such as Chinese, Japanese, Korean or Thai.
bool is_unspaced(std::string_view word);

}  // namespace text
