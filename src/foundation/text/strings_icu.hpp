// SPDX-License-Identifier: Apache-2.0
// Only the files of this module include this header.
#pragma once
#include <unicode/unistr.h>
#include <stdexcept>
#include <string>
#include <string_view>

namespace text {

inline icu::UnicodeString from_utf8(std::string_view utf8) {
    return icu::UnicodeString::fromUTF8(utf8);
}

inline std::string to_utf8(const icu::UnicodeString& text) {
    std::string utf8;
    text.toUTF8String(utf8);
    return utf8;
}

/// Returns `call(&status)`.  Throws std::runtime_error if it fails, for example because ICU lacks
/// memory or its data.
auto call_icu(const auto& call) {
    UErrorCode status = U_ZERO_ERROR;
    auto result = call(&status);
    if (U_FAILURE(status) != 0)
        throw std::runtime_error{std::string{"ICU has failed: "} + u_errorName(status)};
    return result;
}

}  // namespace text
