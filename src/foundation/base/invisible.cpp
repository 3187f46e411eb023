// SPDX-License-Identifier: Apache-2.0
#include "base/invisible.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

#include "base/json.hpp"

namespace base {

namespace {

struct Range {
    std::uint32_t first;
    std::uint32_t last;
};
constexpr std::array kInvisible{
    Range{0x00, 0x08},     Range{0x0b, 0x1f},     Range{0x7f, 0x9f},
    Range{0xad, 0xad},     Range{0x200b, 0x200b}, Range{0x200e, 0x200f},
    Range{0x202a, 0x202e}, Range{0x2060, 0x2069}, Range{0xfeff, 0xfeff},
};

/// Returns the code point of a character if it is invisible.
std::optional<std::uint32_t> invisible_point(std::string_view character) {
    if (!is_utf8(character)) return std::nullopt;
    const auto bits = [](char c, unsigned mask) { return static_cast<unsigned char>(c) & mask; };
    auto point = bits(character.front(), 0xffU >> character.size());
    for (const char c : character.substr(1)) point = (point << 6U) | bits(c, 0x3fU);
    const bool invisible = std::ranges::any_of(
        kInvisible, [&](const Range& r) { return point >= r.first && point <= r.last; });
    return invisible ? std::optional{point} : std::nullopt;
}

std::string escape(std::uint32_t point) {
    std::string out = "\\u";
    for (int shift = 12; shift >= 0; shift -= 4) out += "0123456789abcdef"[(point >> shift) & 15U];
    return out;
}

}  // namespace

std::string escape_invisible(std::string_view text) {
    std::string out;
    out.reserve(text.size());
    while (!text.empty()) {
        // Invisible characters are ASCII, or their UTF-8 begins with one of these three bytes.
        const bool is_long = text.front() == '\xe2' || text.front() == '\xef';
        const std::size_t length = text.front() == '\xc2' ? 2 : is_long ? 3 : 1;
        const auto point = invisible_point(text.substr(0, length));
        out += point ? escape(*point) : std::string{text.front()};
        text.remove_prefix(point ? length : 1);
    }
    return out;
}

}  // namespace base
