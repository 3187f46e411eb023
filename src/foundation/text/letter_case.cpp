// SPDX-License-Identifier: Apache-2.0
#include "text/letter_case.hpp"

#include "text/strings_icu.hpp"

namespace text {

std::string fold_case(std::string_view utf8) { return to_utf8(from_utf8(utf8).foldCase()); }

}  // namespace text
