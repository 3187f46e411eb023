// SPDX-License-Identifier: Apache-2.0
#include "base/base64.hpp"

#include <algorithm>

#include "base/base64url.hpp"

namespace base {

std::string base64(std::string_view bytes) {
    auto text = base64url(bytes);
    std::ranges::replace(text, '-', '+');
    std::ranges::replace(text, '_', '/');
    return text.append((4 - (text.size() % 4)) % 4, '=');
}

std::optional<std::string> base64_decode(std::string_view text) {
    std::string url{text.substr(0, text.find('='))};
    std::ranges::replace(url, '+', '-');
    std::ranges::replace(url, '/', '_');
    auto bytes = base64url_decode(url);
    if (!bytes || base64(*bytes) != text) return std::nullopt;
    return std::move(*bytes);
}

}  // namespace base
