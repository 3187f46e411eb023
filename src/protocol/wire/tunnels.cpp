// SPDX-License-Identifier: Apache-2.0
#include "wire/tunnels.hpp"

#include <algorithm>

#include "wire/magnet.hpp"

namespace wire {

bool is_https_origin(std::string_view text) {
    constexpr std::string_view kHttps = "https://";
    if (!text.starts_with(kHttps) || text.ends_with(":443") ||
        std::ranges::any_of(text, [](char c) { return c >= 'A' && c <= 'Z'; }))
        return false;
    text.remove_prefix(kHttps.size());
    return is_host_port(text) || is_host_port(std::string{text} + ":443");
}

std::string make_alias(std::string_view beginning, std::uint16_t number) {
    return std::string{beginning} + std::to_string(number >> 8U) + '.' +
           std::to_string(number & 255U);
}

}  // namespace wire
