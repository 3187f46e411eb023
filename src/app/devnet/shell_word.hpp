// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace devnet {

/// Quotes a text as one word of a shell command.
inline std::string quote(std::string text) {
    for (auto at = text.find('\''); at != std::string::npos; at = text.find('\'', at + 4))
        text.replace(at, 1, "'\\''");
    return '\'' + text + '\'';
}

}  // namespace devnet
