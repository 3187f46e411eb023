// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <expected>
#include <string>
#include <string_view>

namespace csv {

struct Text {
    std::string utf8;      // has no byte order mark and no U+0000
    std::string encoding;  // UTF-8, UTF-16 or Windows-1252
};

/// Recognises the encoding of a file and converts it.  The error is a message for the user.
std::expected<Text, std::string> decode(std::string_view bytes);

}  // namespace csv
