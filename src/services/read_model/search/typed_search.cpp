// SPDX-License-Identifier: Apache-2.0
#include "read_model/search/typed_search.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <span>

#include "contract/formats.hpp"
#include "text/written_dates.hpp"
#include "text/written_numbers.hpp"
#include "text/written_times.hpp"

namespace read_model {

namespace {

constexpr std::size_t kSearchedTokensMax = 16;
constexpr std::size_t kTokensOfValueMax = 6;  // as in `10 de marzo de 2026 12:00`
constexpr std::string_view kAnyDay = "....-..-..";

/// The beginnings of texts such as 2026-03-10T12:00:00.  A dot matches any digit.
using TimePatterns = std::set<std::string>;

TimePatterns read_partial_date(const text::DateParts& parts) {
    const auto& numbers = parts.numbers;
    TimePatterns patterns;
    const auto add = [&patterns](const std::string& month, const std::string& other) {
        if (month.size() <= 2 && other.size() == 4)
            patterns.insert(fmt::format("{}-{:0>2}", other, month));
        if (month.size() <= 2 && other.size() <= 2)
            patterns.insert(fmt::format("....-{:0>2}-{:0>2}", month, other));
    };
    if (numbers.size() == 1)
        for (const auto& meaning : parts.months) add(std::to_string(meaning.month), numbers[0]);
    if (!parts.months.empty()) return patterns;
    if (numbers.size() == 1 && numbers[0].size() == 4) patterns.insert(numbers[0]);
    if (numbers.size() == 2 && parts.separator != ' ' && parts.separator != ',') {
        add(numbers[0], numbers[1]);
        add(numbers[1], numbers[0]);
    }
    return patterns;
}

std::string write_clock_pattern(std::int64_t seconds, bool has_seconds) {
    return fmt::format("T{:02}:{:02}", seconds / 3'600, seconds / 60 % 60) +
           (has_seconds ? fmt::format(":{:02}", seconds % 60) : "");
}

/// If the order of day and month is in doubt, both count.
TimePatterns read_time_patterns(const std::string& written, const text::TimeZone& zone) {
    constexpr std::size_t kMinuteLength = 16;
    const auto parts = text::split_date(written);
    const auto time = text::split_local_time(parts ? written : "2000-01-01 " + written);
    const auto clock = time ? write_clock_pattern(time->seconds, time->seconds % 60 != 0) : "";
    if (!parts)
        return time && time->date.size() <= kAnyDay.size() + 1 && !time->offset
                   ? TimePatterns{std::string{kAnyDay} + clock}
                   : TimePatterns{};
    TimePatterns patterns;
    for (const auto order : {text::DateOrder::dmy, text::DateOrder::mdy}) {
        const auto date = text::make_local_date(*parts, order, 2099);
        if (!date || !date->exists) continue;
        const auto day = contract::parse_date(date->iso);
        if (time && time->offset && day) {
            const auto instant = (*day * contract::kSecondsPerDay) + time->seconds - *time->offset;
            const auto local = contract::write_instant(instant + zone(instant));
            if (local)
                patterns.insert(
                    local->substr(0, kMinuteLength + (time->seconds % 60 != 0 ? 3 : 0)));
        } else {
            patterns.insert((date->has_short_year ? ".." + date->iso.substr(2) : date->iso) +
                            clock);
        }
    }
    return patterns.empty() && !time ? read_partial_date(*parts) : patterns;
}

bool matches_time_pattern(const TimePatterns& patterns, std::string_view value) {
    return std::ranges::any_of(patterns, [value](const std::string& pattern) {
        return std::ranges::equal(pattern, value.substr(0, pattern.size()),
                                  [](char wanted, char c) { return wanted == '.' || wanted == c; });
    });
}

std::vector<SortKeyFilter> make_time_filters(const TimePatterns& patterns,
                                             const registers::Table& table,
                                             const text::TimeZone& zone) {
    std::vector<SortKeyFilter> filters;
    for (const auto& column : table.columns) {
        const bool is_time = column.type.is(registers::kInstantType);
        if (patterns.empty() || (!is_time && !column.type.is(registers::kDateType))) continue;
        const auto example = column.type.kind->make_example({});
        filters.push_back(
            {column.name, column.name, {sort_keys_like(sort_key_of(&example, column.type.kind))}});
        filters.back().narrows = [=](std::string_view sort_key) {
            std::string value{sort_key.substr(1)};
            if (const auto instant = is_time ? contract::parse_instant(value) : std::nullopt)
                value = contract::write_instant(*instant + zone(*instant)).value_or("");
            return matches_time_pattern(patterns, value);
        };
    }
    return filters;
}

/// The words of a record find plain digits.
std::vector<SortKeyFilter> make_number_filters(const std::string& written,
                                               const registers::Table& table) {
    std::vector<SortKeyFilter> filters;
    if (written.find_first_not_of("0123456789") == std::string::npos) return filters;
    std::set<std::string> numbers;
    for (const auto mark : {text::DecimalMark::point, text::DecimalMark::comma})
        if (const auto number = text::read_local_number(written, mark)) numbers.insert(*number);
    for (const auto& number : numbers)
        for (const auto& column : table.columns)
            if (column.type.is(registers::kDecimalType) || column.type.is(registers::kIntegerType))
                filters.push_back(make_plain_filter({column.name, registers::Operator::eq, number},
                                                    column.type.kind));
    return filters;
}

std::string join_search_tokens(std::span<const std::string> tokens) {
    return tokens | std::views::join_with(' ') | std::ranges::to<std::string>();
}

/// A name such as `Sam` beside a date could pass for a weekday.  So each token must count.
std::vector<SortKeyFilter> read_search_tokens(std::span<const std::string> tokens,
                                              const registers::Table& table,
                                              const text::TimeZone& zone) {
    const auto read = [&zone](auto some) {
        return read_time_patterns(join_search_tokens(some), zone);
    };
    const auto patterns = read(tokens);
    const bool has_idle_token =
        tokens.size() > 1 && !patterns.empty() &&
        (read(tokens.subspan(1)) == patterns || read(tokens.first(tokens.size() - 1)) == patterns);
    auto filters = make_number_filters(join_search_tokens(tokens), table);
    if (!has_idle_token) filters.append_range(make_time_filters(patterns, table, zone));
    return filters;
}

}  // namespace

std::vector<SearchPart> split_search(const std::string& search, const registers::Table& table,
                                     const text::TimeZone& zone) {
    const auto tokens = std::views::split(search, ' ') | std::views::take(kSearchedTokensMax) |
                        std::ranges::to<std::vector<std::string>>();
    std::vector<SearchPart> parts;
    for (std::span rest{tokens}; !rest.empty();) {
        auto count = std::min(rest.size(), kTokensOfValueMax);
        auto filters = read_search_tokens(rest.first(count), table, zone);
        while (filters.empty() && count > 1)
            filters = read_search_tokens(rest.first(--count), table, zone);
        const auto words = join_search_tokens(rest.first(count));
        if (filters.empty() && !parts.empty() && parts.back().filters.empty())
            parts.back().words += ' ' + words;
        else
            parts.push_back({words, std::move(filters)});
        rest = rest.subspan(count);
    }
    return parts;
}

}  // namespace read_model
