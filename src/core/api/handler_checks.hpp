// SPDX-License-Identifier: Apache-2.0
// What handlers need to read a request, and to refuse it.
#pragma once
#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "api/request.hpp"

namespace api {

inline Response not_found(std::string detail) {
    return problem(404, "Not Found", std::move(detail));
}

inline Response bad_request(std::string detail) {
    return problem(400, "Bad Request", std::move(detail));
}

/// Returns nullopt unless the text is a decimal number from 0 on.
inline std::optional<std::int64_t> parse_number(std::string_view text) {
    std::int64_t number = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    if (read.ec != std::errc{} || read.ptr != text.data() + text.size() || number < 0)
        return std::nullopt;
    return number;
}

}  // namespace api
