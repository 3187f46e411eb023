// SPDX-License-Identifier: Apache-2.0
#include "base/base64url.hpp"

#include <array>
#include <cstddef>
#include <cstdint>

namespace base {

namespace {

constexpr std::string_view kAlphabet =
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

constexpr std::array<int, 256> kValues = [] {
    std::array<int, 256> values{};
    values.fill(-1);
    for (std::size_t i = 0; i < kAlphabet.size(); ++i)
        values.at(static_cast<unsigned char>(kAlphabet[i])) = static_cast<int>(i);
    return values;
}();

/// Returns the 24 bits of four characters, or a negative number if one is not in the alphabet.
inline int decode_group(const char* group) {
    const auto value = [&](int i) { return kValues[static_cast<unsigned char>(group[i])]; };
    return (value(0) << 18) | (value(1) << 12) | (value(2) << 6) | value(3);
}

}  // namespace

std::string base64url(std::string_view bytes) {
    std::string text((bytes.size() * 4 + 2) / 3, '\0');
    char* out = text.data();
    std::uint32_t bits = 0;
    unsigned bit_count = 0;
    for (; bytes.size() >= 3; bytes.remove_prefix(3)) {
        for (std::size_t i = 0; i < 3; ++i)
            bits = (bits << 8U) | static_cast<unsigned char>(bytes[i]);
        for (const unsigned shift : {18U, 12U, 6U, 0U}) *out++ = kAlphabet[(bits >> shift) & 63U];
    }
    for (const char c : bytes) {
        bits = (bits << 8U) | static_cast<unsigned char>(c);
        bit_count += 8;
        while (bit_count >= 6) {
            bit_count -= 6;
            *out++ = kAlphabet[(bits >> bit_count) & 63U];
        }
    }
    if (bit_count > 0) *out = kAlphabet[(bits << (6 - bit_count)) & 63U];
    return text;
}

Result<std::string> base64url_decode(std::string_view text) {
    if (text.size() % 4 == 1) return Fault::bad_base64url;
    std::string bytes(text.size() * 3 / 4, '\0');
    char* out = bytes.data();
    for (; text.size() >= 4; text.remove_prefix(4)) {
        const int bits = decode_group(text.data());
        if (bits < 0) return Fault::bad_base64url;
        for (const int shift : {16, 8, 0}) *out++ = static_cast<char>(bits >> shift);
    }
    if (text.empty()) return bytes;
    std::array last{'A', 'A', 'A', 'A'};  // 'A' stands for 0
    text.copy(last.data(), text.size());
    const int bits = decode_group(last.data());
    const int unused = text.size() == 2 ? 0xFFFF : 0xFF;
    if (bits < 0 || (bits & unused) != 0) return Fault::bad_base64url;
    out[0] = static_cast<char>(bits >> 16);
    if (text.size() == 3) out[1] = static_cast<char>(bits >> 8);
    return bytes;
}

}  // namespace base
