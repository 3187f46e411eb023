// SPDX-License-Identifier: Apache-2.0
#include "base/page_checksum.hpp"

#include <array>
#include <bit>
#include <cstring>
#include <numeric>

namespace base {

namespace {

/// The step is reversible, so damage within one word always changes the checksum.
std::uint64_t add_to_checksum(std::uint64_t sum, std::uint64_t word) {
    constexpr std::uint64_t kOddFactor = 0x9e37'79b9'7f4a'7c15;
    return std::rotl((sum ^ word) * kOddFactor, 29) * kOddFactor;
}

}  // namespace

std::uint64_t page_checksum(std::string_view page) {
    std::array<std::uint64_t, 4> sums{1, 2, 3, 4};  // the processor computes them in parallel
    const auto add_words = [&sums](std::string_view bytes) {
        decltype(sums) words{};
        std::memcpy(words.data(), bytes.data(), bytes.size());
        for (std::size_t i = 0; i < sums.size(); ++i) sums[i] = add_to_checksum(sums[i], words[i]);
    };
    for (; page.size() >= sizeof sums; page.remove_prefix(sizeof sums))
        add_words({page.data(), sizeof sums});
    if (!page.empty()) add_words(page);
    return std::accumulate(sums.begin(), sums.end(), std::uint64_t{page.size()} << 32U,
                           add_to_checksum);
}

}  // namespace base
