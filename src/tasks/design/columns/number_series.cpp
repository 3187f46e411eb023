// SPDX-License-Identifier: Apache-2.0
#include "design/columns/number_series.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "lang/registers/numbers.hpp"

namespace design {

namespace {

constexpr std::string_view kSeriesDigits = "0123456789";
constexpr std::string_view kSeriesNumberField = "{0}";
constexpr std::string_view kSeriesYearField = "{year}";
constexpr std::size_t kSeriesDigitsMax = 12;

struct SeriesItem {
    std::string shape;  // a pattern with one zero
    std::string digits;
    std::string year = {};
};

bool looks_like_year(std::string_view digits) {
    return digits.size() == 4 && digits >= "1950" && digits <= "2099";
}

/// The number is the last group of digits that is not the year.
std::optional<SeriesItem> split_series_item(const std::string& value) {
    std::vector<std::string_view> groups;
    for (std::string_view rest = value; rest.find_first_of(kSeriesDigits) != rest.npos;) {
        rest.remove_prefix(rest.find_first_of(kSeriesDigits));
        groups.push_back(rest.substr(0, rest.find_first_not_of(kSeriesDigits)));
        rest.remove_prefix(groups.back().size());
    }
    if (groups.empty()) return std::nullopt;
    const auto year =
        groups.size() == 1 ? groups.end() : std::ranges::find_if(groups, looks_like_year);
    const auto number = groups.end() - (year == groups.end() - 1 ? 2 : 1);
    if (number->size() > kSeriesDigitsMax) return std::nullopt;
    SeriesItem item{value, std::string{*number}, year == groups.end() ? "" : std::string{*year}};
    // From the right, so that the places of the other groups stay.
    for (auto group = groups.end(); group != groups.begin();) {
        --group;
        if (group == year || group == number)
            item.shape.replace(static_cast<std::size_t>(group->data() - value.data()),
                               group->size(),
                               group == year ? kSeriesYearField : kSeriesNumberField);
    }
    return item;
}

std::string fill_series_field(std::string text, std::string_view field, const std::string& value) {
    if (const auto at = text.find(field); at != std::string::npos)
        text.replace(at, field.size(), value);
    return text;
}

/// Returns the most frequent length of the numbers with leading zeros, or 1.
std::size_t find_series_width(const std::vector<SeriesItem>& items) {
    std::map<std::size_t, std::size_t> counts{{1, 0}};
    for (const auto& item : items)
        if (item.digits.starts_with('0')) ++counts[item.digits.size()];
    return std::ranges::max_element(counts, {}, [](const auto& one) { return one.second; })->first;
}

bool is_dense_series(const std::map<std::string, std::vector<std::int64_t>>& by_year) {
    std::int64_t used = 0;
    std::int64_t span = 0;
    for (const auto& [year, numbers] : by_year) {
        const auto [lowest, highest] = std::ranges::minmax(numbers);
        used += std::ssize(std::set(numbers.begin(), numbers.end()));
        span += highest - lowest + 1;
    }
    return used * 2 >= span;
}

}  // namespace

std::optional<NumberSeries> find_series(std::span<const std::string> values, int year) {
    std::map<std::string, std::vector<SeriesItem>> by_shape;
    for (const auto& value : values)
        if (auto item = split_series_item(value)) by_shape[item->shape].push_back(*item);
    if (by_shape.empty()) return std::nullopt;
    const auto& [shape, items] =
        *std::ranges::max_element(by_shape, {}, [](const auto& one) { return one.second.size(); });
    const auto width = find_series_width(items);
    const auto spell = [width](std::int64_t number) {
        return fmt::format("{:0{}}", number, width);
    };
    const auto present = std::to_string(year);
    std::size_t fitting = 0;
    std::int64_t highest = 0;
    bool has_zero = false;
    std::map<std::string, std::vector<std::int64_t>> by_year;
    for (const auto& item : items) {
        const std::int64_t number = std::stoll(item.digits);
        if (number == 0 && spell(number) == item.digits) has_zero = true;
        if (number == 0 || spell(number) != item.digits) continue;
        ++fitting;
        by_year[item.year].push_back(number);
        if (item.year.empty() || item.year == present) highest = std::max(highest, number);
    }
    const auto filled = values.size() - static_cast<std::size_t>(std::ranges::count(values, ""));
    NumberSeries series{
        fill_series_field(shape, kSeriesNumberField, '{' + std::string(width, '0') + '}'),
        fill_series_field(fill_series_field(shape, kSeriesYearField, present), kSeriesNumberField,
                          spell(highest + 1)),
        filled - fitting, is_dense_series(by_year), has_zero};
    if (fitting * 2 <= filled || !lang::is_number_pattern(series.pattern)) return std::nullopt;
    if (series.pattern == kSeriesNumberField && series.others == 0) series.pattern.clear();
    return series;
}

bool are_long_and_sparse(std::span<const std::string> values) {
    constexpr std::size_t kLongDigitsMin = 7;
    constexpr std::size_t kComparedDigitsMax = 18;
    constexpr std::int64_t kNeighbourGapMax = 1'000;
    std::vector<std::int64_t> numbers;
    for (auto digits : values) {
        std::erase_if(digits, [](char c) { return !kSeriesDigits.contains(c); });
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
