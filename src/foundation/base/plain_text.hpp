// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace base {

/// Returns a number of leading bytes that are ASCII and need no escape in a JSON string.  It checks
/// words of eight bytes, so the caller must still check each byte of the rest.
inline std::size_t skip_plain_words(std::string_view text) {
    constexpr std::uint64_t kOnes = 0x0101'0101'0101'0101;
    std::size_t at = 0;
    for (std::uint64_t word = 0; text.size() - at >= sizeof word; at += sizeof word) {
        std::memcpy(&word, text.data() + at, sizeof word);
        // Subtracting a larger number from an ASCII byte sets its highest bit.
        const auto controls = word - (kOnes * 0x20);
        const auto quotes = (word ^ (kOnes * '"')) - kOnes;
        const auto backslashes = (word ^ (kOnes * '\\')) - kOnes;
        const auto marks = (word | controls | quotes | backslashes) & (kOnes * 0x80);
        // A borrow marks only bytes behind the first one that is not plain.
        static_assert(std::endian::native == std::endian::little);
        if (marks != 0) return at + (static_cast<std::size_t>(std::countr_zero(marks)) / 8);
    }
    return at;
}

}  // namespace base
