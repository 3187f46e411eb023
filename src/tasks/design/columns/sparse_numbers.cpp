// SPDX-License-Identifier: Apache-2.0
#include "design/columns/sparse_numbers.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

namespace design {

bool are_long_and_sparse(std::span<const std::string> values) {
    constexpr std::size_t kLongDigitsMin = 7;
    constexpr std::size_t kComparedDigitsMax = 18;
    constexpr std::int64_t kNeighbourGapMax = 1'000;
    std::vector<std::int64_t> numbers;
    for (auto digits : values) {
        std::erase_if(digits, [](char c) { return c < '0' || c > '9'; });
        if (digits.size() < kLongDigitsMin) continue;
        digits.erase(0, digits.size() - std::min(digits.size(), kComparedDigitsMax));
        numbers.push_back(std::stoll(digits));
    }
    if (numbers.size() * 2 <= values.size()) return false;
    std::ranges::sort(numbers);
    std::size_t neighbours = 0;
    for (std::size_t at = 1; at < numbers.size(); ++at)
        if (numbers[at] - numbers[at - 1] <= kNeighbourGapMax) ++neighbours;
    return neighbours * 2 < numbers.size();
}

}  // namespace design
