// SPDX-License-Identifier: Apache-2.0
// Reads one date as people write it: 29.02.2004, 2/29/04 0:00, 29 févr. 2004, 2004年2月29日.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "text/spellings.hpp"

namespace text {

enum class DateOrder : std::uint8_t { dmy, mdy, ymd };

struct LocalDate {
    std::string iso;  // YYYY-MM-DD; empty if no month has such a day, or no year such a month
    int year = 0;
    bool has_short_year = false;
    /// It has a time of day and a time zone, so it may be the day before or after in another zone.
    bool is_instant = false;
    bool exists = false;    // false also for 31 April
    bool has_time = false;  // other than midnight
};

/// The numbers and words of a date, without its time.
struct DateParts {
    std::vector<std::string> numbers;
    std::vector<MonthMeaning> months;  // what its name of a month can mean
    bool may_be_weekday = false;       // this name
    char separator = ' ';              // after the first number
    bool has_units = false;            // 年, 月, 日
    bool is_instant = false;
    bool has_time = false;

    /// Returns true if the order of the numbers is not in doubt.
    [[nodiscard]] bool has_fixed_order() const {
        return !months.empty() || has_units || numbers[0].size() == 4;
    }
};

/// Returns nothing if the text has other words than those of dates.
std::optional<DateParts> split_date(std::string_view written);

/// `last_year` is the latest that two digits can mean, and `languages` may name the month.
std::optional<LocalDate> make_local_date(const DateParts& parts, DateOrder order, int last_year,
                                         std::uint64_t languages = ~std::uint64_t{0});

}  // namespace text
