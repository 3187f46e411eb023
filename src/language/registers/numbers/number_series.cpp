// SPDX-License-Identifier: Apache-2.0
#include "registers/numbers/number_series.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdint>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "lang/registers/numbers.hpp"
#include "text/spellings.hpp"

namespace registers {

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

std::vector<std::string_view> list_digit_groups(std::string_view rest) {
    std::vector<std::string_view> groups;
    while (rest.find_first_of(kSeriesDigits) != rest.npos) {
        rest.remove_prefix(rest.find_first_of(kSeriesDigits));
        groups.push_back(rest.substr(0, rest.find_first_not_of(kSeriesDigits)));
        rest.remove_prefix(groups.back().size());
    }
    return groups;
}

/// The number is the last group of digits that is not the year.
std::optional<SeriesItem> split_series_item(const std::string& value) {
    const auto groups = list_digit_groups(value);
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

/// A year that is not in {year}, a month and a day change, but the fixed part of a pattern does
/// not.
bool has_date_in_fixed_part(const std::string& shape, std::string_view highest_digits) {
    constexpr std::array kMonths{"jan", "feb", "mar", "apr", "may", "mai", "jun", "jul",
                                 "aug", "sep", "oct", "okt", "nov", "dec", "dez"};
    constexpr std::size_t kYearAndNumberDigitsMin = 6;
    const auto fixed = fill_series_field(shape, kSeriesNumberField, " ");
    const auto groups = list_digit_groups(fixed);
    if (shape.contains(kSeriesYearField))
        return !groups.empty() || std::ranges::any_of(kMonths, [&](const char* month) {
            return text::fold_name(fixed).contains(month);
        });
    return (highest_digits.size() >= kYearAndNumberDigitsMin &&
            looks_like_year(highest_digits.substr(0, 4))) ||
           std::ranges::any_of(groups, [](std::string_view group) {
               return group.size() % 2 == 0 && group.front() <= '3';
           });
}

/// Its pattern is never empty.
std::optional<NumberSeries> find_most_frequent_series(std::span<const std::string> values,
                                                      int year) {
    std::map<std::string, std::vector<SeriesItem>> by_shape;
    for (const auto& value : values)
        if (auto item = split_series_item(value)) by_shape[item->shape].push_back(*item);
    if (by_shape.empty()) return std::nullopt;
    const auto& [shape, items] =
        *std::ranges::max_element(by_shape, {}, [](const auto& one) { return one.second.size(); });
    const auto width = find_series_width(items);
    NumberSeries series{
        fill_series_field(shape, kSeriesNumberField, '{' + std::string(width, '0') + '}'),
        {std::to_string(year)}};
    if (!lang::is_number_pattern(series.pattern)) return std::nullopt;
    series.others = values.size() - static_cast<std::size_t>(std::ranges::count(values, ""));
    std::map<std::string, std::vector<std::int64_t>> by_year;
    for (const auto& item : items) {
        const std::int64_t number = std::stoll(item.digits);
        if (fmt::format("{:0{}}", number, width) != item.digits) continue;
        if (number == 0) {
            series.has_zero = true;
            continue;
        }
        --series.others;
        by_year[item.year].push_back(number);
        if (item.year.empty() || item.year == series.last.year)
            series.last.number = std::max(series.last.number, number);
    }
    series.is_dense = is_dense_series(by_year);
    series.looks_dated = has_date_in_fixed_part(shape, std::to_string(series.last.number));
    return series;
}

bool is_pattern_of_most(const NumberSeries& series, std::span<const std::string> values) {
    const auto filled = values.size() - static_cast<std::size_t>(std::ranges::count(values, ""));
    return series.others * 2 < filled;
}

}  // namespace

std::string NumberSeries::spell_next(std::int64_t steps) const {
    return spell_running_number(pattern.empty() ? std::string{kSeriesNumberField} : pattern,
                                {last.year, last.number + steps});
}

std::optional<NumberSeries> find_series(std::span<const std::string> values, int year) {
    auto series = find_most_frequent_series(values, year);
    if (!series || !is_pattern_of_most(*series, values)) return std::nullopt;
    if (series->pattern == kSeriesNumberField && series->others == 0) series->pattern.clear();
    return series;
}

ContinuedSeries continue_series(std::span<const std::string> values, int year, std::size_t count) {
    const auto series = find_most_frequent_series(values, year).value_or(NumberSeries{});
    const std::set<std::string_view> taken{values.begin(), values.end()};
    ContinuedSeries continued{{},
                              !values.empty() && (series.looks_dated || series.pattern.empty() ||
                                                  !is_pattern_of_most(series, values))};
    for (std::int64_t steps = 1; continued.next.size() < count; ++steps)
        if (auto number = series.spell_next(steps); !taken.contains(number))
            continued.next.push_back(std::move(number));
    return continued;
}

}  // namespace registers
