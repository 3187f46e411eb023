// SPDX-License-Identifier: Apache-2.0
#include "base/work.hpp"

namespace base {

bool meets_difficulty(const Hash& work_hash, std::int64_t difficulty) {
    if (difficulty < 1) return false;
    uint128 carry = 0;  // of the product, which is computed from the lowest limb on
    for (std::size_t limb = 4; limb-- > 0;) {
        std::uint64_t word = 0;
        for (std::size_t i = 0; i < 8; ++i) word = (word << 8U) | work_hash.at((limb * 8) + i);
        carry += uint128{word} * static_cast<std::uint64_t>(difficulty);
        carry >>= 64U;
    }
    return carry == 0;
}

namespace {

constexpr std::string_view kDigits = "0123456789abcdef";
constexpr std::size_t kWorkDigits = 32;

}  // namespace

std::string work_text(uint128 work) {
    std::string text(kWorkDigits, '0');
    for (auto digit = text.rbegin(); work > 0; ++digit, work >>= 4U)
        *digit = kDigits.at(static_cast<std::size_t>(work & 15U));
    return text;
}

Result<uint128> work_from_text(std::string_view text) {
    if (text.size() != kWorkDigits) return Fault::bad_hex;
    uint128 work = 0;
    for (const char c : text) {
        const auto digit = kDigits.find(c);
        if (digit == std::string_view::npos) return Fault::bad_hex;
        work = (work << 4U) | digit;
    }
    return work;
}

}  // namespace base
