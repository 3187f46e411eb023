// SPDX-License-Identifier: Apache-2.0
#include "tables/fields/local_dates.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <chrono>

#include "tables/registers/local_times.hpp"
#include "templates/catalog.hpp"
#include "text/spellings.hpp"

namespace tables {

namespace {

constexpr std::array kDateOrders{DateOrder::dmy, DateOrder::mdy, DateOrder::ymd};
constexpr std::size_t kDateBytesMax = 120;
constexpr std::size_t kDateExamplesMax = 3;
constexpr std::string_view kDateDigits = "0123456789";

/// The numbers and words of a date, without its time.
struct DateParts {
    std::vector<std::string> numbers;
    std::vector<text::MonthMeaning> months;  // what its name of a month can mean
    bool may_be_weekday = false;             // this name
    char separator = ' ';                    // after the first number
    bool has_units = false;                  // 年, 月, 日
    bool is_instant = false;
    bool has_time = false;

    /// Returns true if the order of the numbers is not in doubt.
    [[nodiscard]] bool has_fixed_order() const {
        return !months.empty() || has_units || numbers[0].size() == 4;
    }
};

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
    auto letters = text::fold_name(time);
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
    const auto word = text::fold_name(written);
    if (word.empty()) return false;
    if (is_one_of_words(" st nd rd th of the de del er o den r roku г года р року ", word))
        return true;
    if (is_one_of_words(" 年 月 日 년 월 일 ", std::string{written})) return parts.has_units = true;
    auto months = text::find_months(word);
    if (const auto* roman = std::ranges::find(kRomanMonths, word); roman != kRomanMonths.end())
        months = {{static_cast<int>(roman - kRomanMonths.begin()) + 1, ~std::uint64_t{0}}};
    if (months.empty()) return text::is_weekday(word);
    // `mar` is Tuesday in `mar 3 feb 2004`.
    if (!parts.months.empty() && !parts.may_be_weekday) return false;
    parts.may_be_weekday = parts.months.empty() && parts.numbers.empty() && text::is_weekday(word);
    parts.months = std::move(months);
    return true;
}

/// Returns true for the `S` of S41.05.09, which could pass for a weekday or for a word such as `r`.
bool may_be_era(std::string_view word, std::string_view rest, const DateParts& parts) {
    if (word.empty() || !parts.numbers.empty() || !parts.months.empty()) return false;
    const bool touches_number =
        !word.ends_with('.') && !rest.empty() && kDateDigits.contains(rest[0]);
    return touches_number || base::code_points(text::fold_name(word)) == 1;
}

/// Returns nothing if the text has other words than those of dates.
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

/// Returns 0 if the name can mean several months.
int choose_month(const std::vector<text::MonthMeaning>& months, std::uint64_t languages) {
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

std::optional<LocalDate> make_local_date(const DateParts& parts, DateOrder order, int last_year,
                                         std::uint64_t languages = ~std::uint64_t{0}) {
    const auto arranged = arrange_date(parts, order, languages);
    if (!arranged) return std::nullopt;
    const auto& [year, month, day] = *arranged;
    if ((year.size() != 2 && year.size() != 4) || month.size() > 2 || day.size() > 2)
        return std::nullopt;
    LocalDate date{{}, std::stoi(year), year.size() == 2, parts.is_instant};
    if (date.has_short_year) date.year = last_year - (last_year - date.year) % 100;
    const auto calendar_date = std::chrono::year{date.year} / std::stoi(month) / std::stoi(day);
    date.has_time = parts.has_time;
    date.exists = calendar_date.ok();
    // 31/04/05 is more likely a mistake than a proof that the year comes first.
    if (calendar_date.month().ok() && calendar_date.day().ok())
        date.iso = fmt::format("{:04}-{:0>2}-{:0>2}", date.year, month, day);
    return date;
}

std::string write_iso_date(const DateParts& parts, DateOrder order, int last_year) {
    return make_local_date(parts, order, last_year).value_or(LocalDate{}).iso;
}

}  // namespace

void DateColumn::add(std::string_view cell) {
    const auto parts = split_date(cell);
    if (!parts) return;
    std::uint64_t languages = 0;
    for (const auto& month : parts->months) languages |= month.languages;
    if (languages != 0) languages_ &= languages;
    if (parts->has_fixed_order()) return;
    std::array<std::string, 3> dates;
    for (std::size_t i = 0; i < 3; ++i)
        dates[i] = write_iso_date(*parts, kDateOrders[i], settings_.last_year);
    if (std::ranges::all_of(dates, &std::string::empty)) return;
    auto& style = styles_[parts->separator];
    if (parts->numbers.back().size() == 2) style.has_short_year = true;
    for (std::size_t i = 0; i < 3; ++i) {
        style.fits_all[i] = style.fits_all[i] && !dates[i].empty();
        style.fits_any[i] = style.fits_any[i] || !dates[i].empty();
        const auto& next = dates[(i + 1) % 3];
        auto& examples = style.ambiguous[i];
        if (!dates[i].empty() && !next.empty() && dates[i] != next &&
            examples.size() < kDateExamplesMax && !std::ranges::contains(examples, cell))
            examples.emplace_back(cell);
    }
}

std::vector<DateOrder> DateColumn::list_orders(const Style& style) const {
    if (settings_.chosen) return {*settings_.chosen};
    if (settings_.hinted && style.fits_all[static_cast<std::size_t>(*settings_.hinted)])
        return {*settings_.hinted};
    // One mistyped day, as in 32/04/05, must not turn all other days into years.
    const auto [dmy, mdy, ymd] = style.fits_all;
    const bool is_contradictory = !dmy && !mdy && (!ymd || style.has_short_year);
    std::vector<DateOrder> orders;
    for (std::size_t i = 0; i < 3; ++i)
        if (is_contradictory ? style.fits_any[i] : style.fits_all[i])
            orders.push_back(kDateOrders[i]);
    return orders;
}

std::vector<Question::Choice> DateColumn::list_choices() const {
    for (const auto& [separator, style] : styles_) {
        const auto orders = list_orders(style);
        const auto is_possible = [&orders](std::size_t i) {
            return std::ranges::contains(orders, kDateOrders[i % 3]);
        };
        std::vector<std::string> cells;
        for (std::size_t i = 0; i < 3 && cells.empty(); ++i)
            if (is_possible(i) && is_possible(i + 1)) cells = style.ambiguous[i];
        if (cells.empty()) continue;
        std::vector<Question::Choice> choices;
        for (const auto order : orders) {
            choices.push_back({std::string{kDateOrderNames[static_cast<std::size_t>(order)]}});
            for (const auto& cell : cells) {
                const auto iso = write_iso_date(*split_date(cell), order, settings_.last_year);
                if (!iso.empty()) choices.back().examples.push_back(cell + " = " + iso);
            }
        }
        return choices;
    }
    return {};
}

std::optional<LocalDate> DateColumn::read(std::string_view cell) const {
    const auto parts = split_date(cell);
    if (!parts) return std::nullopt;
    std::vector orders{settings_.chosen.value_or(DateOrder::dmy)};
    if (const auto style = styles_.find(parts->separator);
        style != styles_.end() && !parts->has_fixed_order())
        orders = list_orders(style->second);
    // Without an open question, all orders that give a date give the same one.
    std::optional<LocalDate> date;
    for (const auto order : orders)
        if (auto other = make_local_date(*parts, order, settings_.last_year, languages_);
            other && (!date || date->iso.empty()))
            date = std::move(other);
    return date;
}

bool is_birth_name(std::string_view name) {
    constexpr std::array kStems{"birth",      "geburt",     "geboren", "geboorte", "naissance",
                                "nacimiento", "nascimento", "nascita", "urodzen",  "narozen",
                                "narodeni",   "rozdeni",    "fodsel",  "fodelse",  "syntyma",
                                "szulet",     "dogum",      "nasterii"};
    return templates::find_word(name).is_birth_date || name == "dob" ||
           std::ranges::any_of(kStems, [name](const char* stem) { return name.contains(stem); });
}

bool looks_like_date(std::string_view cell) {
    // Ids such as MAR-10 and Mar10 are common, and no program writes dates so.
    const auto is_capital = [](char c) { return c >= 'A' && c <= 'Z'; };
    if (cell.find_first_of(kDateDigits) == std::string_view::npos ||
        std::ranges::count_if(cell, is_capital) > 1 ||
        (cell.find_first_of(" ./-") == std::string_view::npos && !cell.contains("月")))
        return false;
    const auto letters = text::fold_name(cell);
    const auto letter_bytes =
        std::ranges::count_if(letters, [](char c) { return !kDateDigits.contains(c); });
    if (letter_bytes == 1 || letter_bytes == 2) return false;
    const auto parts = split_date(cell);
    if (!parts) return false;
    if (parts->has_units) return parts->numbers.size() > 1;
    if (!parts->months.empty()) return parts->numbers.size() <= 2 && parts->numbers[0].size() <= 2;
    return parts->numbers.size() == 3 && cell.size() >= 6 &&
           std::ranges::any_of(kDateOrders, [&parts](DateOrder order) {
               return !write_iso_date(*parts, order, 2099).empty();
           });
}

}  // namespace tables
