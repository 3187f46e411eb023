// SPDX-License-Identifier: Apache-2.0
#include "registers/numbers/running_number.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>

namespace registers {

namespace {

constexpr std::string_view kYearPlaceholder = "{year}";
constexpr std::size_t kYearDigits = 4;
constexpr std::size_t kNumberDigitsMax = 15;

bool has_only_digits(std::string_view text) {
    return std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

}  // namespace

std::optional<RunningNumber> read_running_number(std::string pattern, std::string_view key) {
    auto year_at = pattern.find(kYearPlaceholder);
    const bool has_year = year_at != std::string::npos;
    if (has_year) pattern.replace(year_at, kYearPlaceholder.size(), "YYYY");
    const auto first = pattern.find("{0");
    if (first == std::string::npos) return std::nullopt;
    const auto last = pattern.find_first_not_of('0', first + 1);
    if (last == std::string::npos || pattern[last] != '}') return std::nullopt;
    const auto width = last + 1 - first;
    if (key.size() + width <= pattern.size()) return std::nullopt;
    const std::string digits{key.substr(first, key.size() + width - pattern.size())};
    pattern.replace(first, width, digits);
    std::string year;
    if (has_year) {
        if (year_at > first) year_at = year_at - width + digits.size();
        year = key.substr(year_at, kYearDigits);
        pattern.replace(year_at, kYearDigits, year);
    }
    if (pattern != key || digits.size() > kNumberDigitsMax || !has_only_digits(digits + year))
        return std::nullopt;
    return RunningNumber{year, std::stoll(digits)};
}

std::string spell_running_number(std::string pattern, const RunningNumber& number) {
    if (const auto at = pattern.find(kYearPlaceholder); at != std::string::npos)
        pattern.replace(at, kYearPlaceholder.size(), number.year);
    const auto first = pattern.find("{0");
    const auto width = pattern.find('}', first) - first - 1;
    return pattern.replace(first, width + 2, fmt::format("{:0{}}", number.number, width));
}

}  // namespace registers
