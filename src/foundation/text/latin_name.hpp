// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>

namespace text {

/// Spells a text of any script in lower-case ASCII letters and digits, with `_` between its words:
/// `Größe (cm)` gives `grosse_cm`.  The result can be empty, and can change with the version of
/// ICU.
std::string to_latin_name(std::string_view utf8);

}  // namespace text
