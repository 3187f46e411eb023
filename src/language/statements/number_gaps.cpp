// SPDX-License-Identifier: Apache-2.0
#include "statements/number_gaps.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>

#include "contract/contract.hpp"

namespace statements {

namespace {

constexpr std::string_view kYearPlaceholder = "{year}";
constexpr std::size_t kYearDigits = 4;
constexpr std::size_t kNumberDigitsMax = 15;

struct RunningNumber {
    std::string year;
    std::int64_t number = 0;
};

bool has_only_digits(std::string_view text) {
    return std::ranges::all_of(text, [](char c) { return c >= '0' && c <= '9'; });
}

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

}  // namespace

void NumberGaps::add_key(std::string_view key) {
    std::string range;
    if (scope_.description.is_owned) {
        range = key.substr(0, key.find('-'));
        if (range == key || !contract::is_name(range) || range != scope_.owner.value_or(range))
            return;
        key.remove_prefix(range.size() + 1);
    }
    for (const auto& pattern : scope_.versions.patterns()) {
        const auto found = read_running_number(pattern, key);
        if (!found) continue;
        if (!range.empty() && !found->year.empty()) range += ' ';
        numbers_[range + found->year].insert(found->number);
        return;
    }
}

std::vector<NumberGap> NumberGaps::list() const {
    std::vector<NumberGap> gaps;
    for (const auto& [range, numbers] : numbers_) {
        std::int64_t next = 1;
        for (const auto number : numbers) {
            if (number > next) gaps.push_back({range, next, number - 1});
            next = number + 1;
        }
    }
    return gaps;
}

}  // namespace statements
