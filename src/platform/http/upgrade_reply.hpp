// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <charconv>
#include <cstddef>
#include <string>
#include <string_view>

#include "api/access/websocket_key.hpp"

namespace http {

/// Returns the status in the header of a response to a request for a WebSocket with this key.
/// Returns 0 if it is not HTTP, or if the status is 101 but the server has not seen the key.
inline int read_upgrade_status(std::string_view header, std::string_view key) {
    constexpr std::size_t kStatusAt = std::string_view{"HTTP/1.1 "}.size();
    constexpr std::size_t kStatusEnd = kStatusAt + 3;
    int status = 0;
    if (!header.starts_with("HTTP/1.") || header.size() < kStatusEnd ||
        std::from_chars(header.data() + kStatusAt, header.data() + kStatusEnd, status).ptr !=
            header.data() + kStatusEnd ||
        status < 100)
        return 0;
    if (status != 101) return status;
    constexpr std::string_view kName = "\r\nsec-websocket-accept:";
    const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c; };
    const auto name = std::ranges::search(header, kName, {}, lower);
    std::string_view value{name.end(), header.end()};
    value = value.substr(0, value.find('\r'));
    return value.contains(api::accept_websocket_key(key)) ? status : 0;
}

}  // namespace http
