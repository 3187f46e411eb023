// SPDX-License-Identifier: Apache-2.0
#include "base/page_checksum.hpp"

#include <array>
#include <bit>
#include <cstring>
#include <numeric>

#include "base/assert.hpp"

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
    JOT_ASSERT(page.size() % sizeof sums == 0);
    while (!page.empty())
        for (auto& sum : sums) {
            std::uint64_t word = 0;
            std::memcpy(&word, page.data(), sizeof word);
            page.remove_prefix(sizeof word);
            sum = add_to_checksum(sum, word);
        }
    return std::accumulate(sums.begin(), sums.end(), std::uint64_t{0}, add_to_checksum);
}

}  // namespace base
