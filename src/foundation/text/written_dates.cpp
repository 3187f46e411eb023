// SPDX-License-Identifier: Apache-2.0
#include "text/written_dates.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>

#include "base/json.hpp"
#include "text/written_times.hpp"

namespace text {

namespace {

constexpr std::size_t kDateBytesMax = 120;
constexpr std::string_view kDateDigits = "0123456789";

bool is_one_of_words(std::string_view words, const std::string& word) {
    return words.contains(' ' + word + ' ');
}

/// Returns false if something that is no time follows the date.
bool remove_time_of_day(std::string& cell, DateParts& parts) {
    const auto colon = cell.find(':');
    if (colon == std::string::npos) return true;
    const auto last =
        colon == 0 ? std::string::npos : cell.find_last_not_of(kDateDigits, colon - 1);
    if (last == std::string::npos || colon - last > 3) return false;
    const auto time = cell.substr(last + 1);
    const auto split = split_local_time(cell);
    const bool is_range = !split && split.error() == TimeFault::range;
    cell.resize(cell[last] == 'T' ? last : last + 1);
    auto letters = fold_name(time);
    std::erase_if(letters, [](char c) { return kDateDigits.contains(c); });
    const auto zone = is_range ? std::string::npos : time.find_first_of("+-ZzUG");
    parts.is_instant =
        zone != std::string::npos && letters != "uhr" && time.find_first_of("123456789") < zone;
    const bool is_midnight = time.starts_with("12:00") && letters == "am" &&
                             time.find_first_of("123456789", 2) == std::string::npos;
    parts.has_time = !is_midnight && time.find_first_of("123456789") < zone;
    return letters.empty() || is_one_of_words(" am pm z utc gmt uhr h ", letters);
}

/// Returns false if the word is not part of a date.
bool add_date_word(std::string_view written, DateParts& parts) {
    constexpr std::array kRomanMonths{"i",   "ii",   "iii", "iv", "v",  "vi",
                                      "vii", "viii", "ix",  "x",  "xi", "xii"};
    if (written.find_first_not_of(".'") == std::string_view::npos) return true;
    const auto word = fold_name(written);
    if (word.empty()) return false;
    if (is_one_of_words(" st nd rd th of the de del er o den r roku г года р року ", word))
        return true;
    if (is_one_of_words(" 年 月 日 년 월 일 ", std::string{written})) return parts.has_units = true;
    auto months = find_months(word);
    if (const auto* roman = std::ranges::find(kRomanMonths, word); roman != kRomanMonths.end())
        months = {{static_cast<int>(roman - kRomanMonths.begin()) + 1, ~std::uint64_t{0}}};
    if (months.empty()) return is_weekday(word);
    // `mar` is Tuesday in `mar 3 feb 2004`.
    if (!parts.months.empty() && !parts.may_be_weekday) return false;
    parts.may_be_weekday = parts.months.empty() && parts.numbers.empty() && is_weekday(word);
    parts.months = std::move(months);
    return true;
}

/// Returns true for the `S` of S41.05.09, which could pass for a weekday or for a word such as `r`.
bool may_be_era(std::string_view word, std::string_view rest, const DateParts& parts) {
    if (word.empty() || !parts.numbers.empty() || !parts.months.empty()) return false;
    const bool touches_number =
        !word.ends_with('.') && !rest.empty() && kDateDigits.contains(rest[0]);
    return touches_number || base::code_points(fold_name(word)) == 1;
}

/// Returns 0 if the name can mean several months.
int choose_month(const std::vector<MonthMeaning>& months, std::uint64_t languages) {
    if (months.size() == 1) return months[0].month;
    const auto is_known = [languages](const auto& one) { return (one.languages & languages) != 0; };
    if (std::ranges::count_if(months, is_known) != 1) return 0;
    return std::ranges::find_if(months, is_known)->month;
}

/// Returns the year, the month and the day, or nothing if the parts are not enough.
std::optional<std::array<std::string, 3>> arrange_date(const DateParts& parts, DateOrder order,
                                                       std::uint64_t languages) {
    auto numbers = parts.numbers;
    if (!parts.months.empty()) {
        const auto month = choose_month(parts.months, languages);
        if (numbers.size() != 2 || month == 0) return std::nullopt;
        const bool is_year_first =
            numbers[0].size() == 4 || (order == DateOrder::ymd && numbers[1].size() != 4);
        return {{numbers[is_year_first ? 0 : 1], std::to_string(month),
                 numbers[is_year_first ? 1 : 0]}};
    }
    if (numbers.size() == 1 && numbers[0].size() == 8) {  // 20040229
        const auto all = numbers[0];
        const std::size_t first = order == DateOrder::ymd ? 4 : 2;
        numbers = {all.substr(0, first), all.substr(first, 2), all.substr(first + 2)};
        const auto& year = numbers[order == DateOrder::ymd ? 0 : 2];
        if (year < "1900" || year > "2099") return std::nullopt;
    }
    // Two digits before 年 may be a year of an era.
    if (numbers.size() != 3 || (parts.has_units && numbers[0].size() != 4)) return std::nullopt;
    if (order == DateOrder::ymd || numbers[0].size() == 4)
        return {{numbers[0], numbers[1], numbers[2]}};
    if (order == DateOrder::dmy) return {{numbers[2], numbers[1], numbers[0]}};
    return {{numbers[2], numbers[0], numbers[1]}};
}

}  // namespace

std::optional<DateParts> split_date(std::string_view written) {
    if (written.size() > kDateBytesMax || written.starts_with('-')) return std::nullopt;
    DateParts parts;
    auto cell = respell_time_of_day(written);
    if (!remove_time_of_day(cell, parts)) return std::nullopt;
    for (std::size_t at = 0; at < cell.size();) {
        const bool is_number = kDateDigits.contains(cell[at]);
        const auto end = std::min(is_number ? cell.find_first_not_of(kDateDigits, at)
                                            : cell.find_first_of("0123456789 ,/-", at),
                                  cell.size());
        const auto token = cell.substr(at, end - at);
        at = std::max(end, at + 1);
        if (is_number) {
            if (parts.numbers.empty() && end < cell.size()) parts.separator = cell[end];
            parts.numbers.push_back(token);
        } else if (!add_date_word(token, parts) || may_be_era(token, cell.substr(end), parts)) {
            return std::nullopt;
        }
    }
    if (parts.numbers.empty()) return std::nullopt;
    return parts;
}

std::optional<LocalDate> make_local_date(const DateParts& parts, DateOrder order, int last_year,
                                         std::uint64_t languages) {
    const auto arranged = arrange_date(parts, order, languages);
    if (!arranged) return std::nullopt;
    const auto& [year, month, day] = *arranged;
    if ((year.size() != 2 && year.size() != 4) || month.size() > 2 || day.size() > 2)
        return std::nullopt;
    LocalDate date{{}, std::stoi(year), year.size() == 2, parts.is_instant};
    if (date.has_short_year) date.year = last_year - (last_year - date.year) % 100;
    constexpr std::array kMonthDays{31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    const auto month_index = std::stoul(month) - 1;
    const int day_number = std::stoi(day);
    const bool is_leap = date.year % 4 == 0 && (date.year % 100 != 0 || date.year % 400 == 0);
    date.has_time = parts.has_time;
    // 31/04/05 is more likely a mistake than a proof that the year comes first.
    if (month_index >= kMonthDays.size() || day_number < 1 || day_number > 31) return date;
    date.exists = day_number <= kMonthDays[month_index] - (month_index == 1 && !is_leap ? 1 : 0);
    date.iso = fmt::format("{:04}-{:0>2}-{:0>2}", date.year, month, day);
    return date;
}

}  // namespace text
