// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string_view>

namespace text {

/// Returns how unusual the text is for a list of names.  Ordinary names in any script score near 0,
/// and the same bytes in a wrong encoding score a few points for each wrong letter.  If `language`
/// is a locale such as "ja", the Han characters that it seldom uses count too.
int score_oddities(std::string_view utf8, const char* language);

}  // namespace text
