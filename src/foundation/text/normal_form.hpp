// SPDX-License-Identifier: Apache-2.0
// One form for text that people type or paste.  The consensus rules must never use this module,
// because its results depend on the version of ICU.  Bytes that are not UTF-8 become U+FFFD.
#pragma once
#include <string>
#include <string_view>

namespace text {

/// Returns the text in NFC.
std::string to_nfc(std::string_view utf8);

/// Returns the text in NFC, without spaces and invisible characters at its ends.  Inside a text
/// they can have a meaning, as the zero-width non-joiner has in Persian.
std::string clean(std::string_view utf8);

/// Returns the same bytes for texts that a reader can take for each other: `s1` and `S1`, a
/// Latin and a Cyrillic `A`, or `7` and `007`.  The result is only for comparisons, and can change
/// with the version of ICU.
std::string look_alike_key(std::string_view utf8);

}  // namespace text
