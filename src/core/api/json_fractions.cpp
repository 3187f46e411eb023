// SPDX-License-Identifier: Apache-2.0
#include "api/json_fractions.hpp"

#include <algorithm>
#include <cstddef>
#include <limits>

#include "base/json.hpp"
#include "sheets/cell_values.hpp"

namespace api {

namespace {

/// Returns the size of the string or the number with which the JSON text begins, or else 1.
std::size_t measure_token(std::string_view text) {
    std::size_t size = 1;
    if (text.front() == '"') {
        while (size < text.size() && text[size] != '"') size += text[size] == '\\' ? 2U : 1U;
        ++size;
    } else if (std::string_view{"-0123456789"}.contains(text.front())) {
        size = text.find_first_not_of("+-.0123456789Ee");
    }
    return std::min(size, text.size());
}

/// Java writes 12345678.5 as 1.23456785E7.  A number that this could round keeps its exponent.
std::string expand_exponent(std::string_view token) {
    const auto mantissa = token.substr(0, token.find_first_of("Ee"));
    const auto digits =
        std::ranges::count_if(mantissa, [](char c) { return c >= '0' && c <= '9'; });
    if (mantissa == token || digits > std::numeric_limits<double>::digits10)
        return std::string{token};
    const auto number = sheets::Decimal::parse(token);
    return number ? number->to_general() : std::string{token};
}

}  // namespace

std::string quote_fractions(std::string_view text) {
    std::string quoted;
    while (!text.empty()) {
        const auto token = text.substr(0, measure_token(text));
        const bool is_fraction = token.size() > 1 && token.front() != '"' &&
                                 token.find_first_of(".Ee") != std::string_view::npos;
        quoted += is_fraction ? base::quote_json(expand_exponent(token)) : std::string{token};
        text.remove_prefix(token.size());
    }
    return quoted;
}

}  // namespace api
