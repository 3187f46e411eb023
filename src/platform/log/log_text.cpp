// SPDX-License-Identifier: Apache-2.0
#include "log/log_text.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "base/invisible.hpp"
#include "base/json.hpp"

namespace logging {

namespace {

/// Even if each byte needs an escape, a line stays below the 16 KiB at which Docker splits it.
constexpr std::size_t kLogTextBytesMax = 2'000;

/// The line breaks that base::escape_invisible keeps.
constexpr auto kLineBreakEscapes = std::to_array<std::pair<std::string_view, std::string_view>>(
    {{"\n", "\\n"}, {"\xe2\x80\xa8", "\\u2028"}, {"\xe2\x80\xa9", "\\u2029"}});

}  // namespace

std::string repair_utf8(std::string_view text) {
    std::string repaired{text};
    if (!base::is_utf8(text))
        std::ranges::replace_if(
            repaired, [](char c) { return static_cast<signed char>(c) < 0; }, '?');
    return repaired;
}

std::string shorten_for_log(std::string_view text) {
    auto valid = repair_utf8(text);
    if (valid.size() <= kLogTextBytesMax) return valid;
    auto end = kLogTextBytesMax;
    while ((static_cast<unsigned char>(valid[end]) & 0xc0U) == 0x80U) --end;  // inside a character
    return valid.substr(0, end) + "…";
}

std::string escape_for_log(std::string_view text) {
    auto escaped = base::escape_invisible(repair_utf8(text));
    for (const auto& [line_break, escape] : kLineBreakEscapes)
        for (auto at = escaped.find(line_break); at != std::string::npos;
             at = escaped.find(line_break, at))
            escaped.replace(at, line_break.size(), escape);
    return escaped;
}

}  // namespace logging
