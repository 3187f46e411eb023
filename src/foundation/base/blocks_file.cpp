// SPDX-License-Identifier: Apache-2.0
#include "base/blocks_file.hpp"

#include <charconv>

namespace base {

namespace {

constexpr std::string_view kPrefix = "blocks-";
constexpr std::string_view kSuffix = ".txt";
constexpr std::size_t kDigitsMin = 6;

}  // namespace

std::string segment_name(std::int64_t number) {
    const auto digits = std::to_string(number);
    const auto zeros = digits.size() < kDigitsMin ? kDigitsMin - digits.size() : 0;
    return std::string{kPrefix}.append(zeros, '0').append(digits).append(kSuffix);
}

std::optional<std::int64_t> segment_number(std::string_view name) {
    if (name.size() < kPrefix.size() + kDigitsMin + kSuffix.size()) return std::nullopt;
    const auto digits = name.substr(kPrefix.size(), name.size() - kPrefix.size() - kSuffix.size());
    std::int64_t number = -1;
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    if (number < 0 || segment_name(number) != name) return std::nullopt;
    return number;
}

bool is_blocks_file(std::string_view name) {
    return name == kExportName || segment_number(name).has_value();
}

}  // namespace base
