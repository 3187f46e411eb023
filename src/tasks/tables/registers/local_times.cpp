// SPDX-License-Identifier: Apache-2.0
#include "tables/registers/local_times.hpp"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <ctime>

#include "text/spellings.hpp"

namespace tables {

namespace {

/// Takes the parts of a time from the beginning of a text in lower case.
class ClockScanner {
  public:
    explicit ClockScanner(std::string_view text) : rest_{text} {}

    /// Spaces can come before the word.
    bool take(std::string_view word) {
        const auto start = std::min(rest_.find_first_not_of(' '), rest_.size());
        if (!rest_.substr(start).starts_with(word)) return false;
        rest_.remove_prefix(start + word.size());
        return true;
    }
    /// Takes one or two digits.  `is_complete` is false after a number that is too short or large.
    std::int64_t take_number(std::size_t digits_min, std::int64_t max) {
        std::int64_t number = 0;
        std::size_t digits = 0;
        for (; digits < 2 && has_digit(); ++digits, rest_.remove_prefix(1))
            number = (number * 10) + (rest_[0] - '0');
        is_valid_ = is_valid_ && digits >= digits_min && number <= max;
        return number;
    }
    [[nodiscard]] bool has_digit() const {
        return !rest_.empty() && rest_[0] >= '0' && rest_[0] <= '9';
    }
    [[nodiscard]] bool is_complete() const { return is_valid_ && rest_.empty(); }

  private:
    std::string_view rest_;
    bool is_valid_ = true;
};

std::optional<std::int64_t> take_utc_offset(ClockScanner& scanner) {
    const bool names_utc = scanner.take("z") || scanner.take("utc") || scanner.take("gmt");
    const bool is_west = scanner.take("-");
    if (!is_west && !scanner.take("+"))
        return names_utc ? std::optional<std::int64_t>{0} : std::nullopt;
    auto minutes = scanner.take_number(1, 14) * 60;
    if (scanner.take(":") || scanner.has_digit()) minutes += scanner.take_number(2, 59);
    return minutes * (is_west ? -60 : 60);
}

}  // namespace

std::optional<LocalTime> split_local_time(std::string_view cell) {
    const auto ascii = text::to_ascii_numerals(cell);
    const auto colon = ascii.find(':');
    if (colon == std::string::npos || colon == 0) return std::nullopt;
    const auto before = ascii.find_last_not_of("0123456789", colon - 1);
    if (before == std::string::npos || (ascii[before] != ' ' && ascii[before] != 'T'))
        return std::nullopt;
    auto clock = ascii.substr(before + 1);
    for (char& c : clock) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    ClockScanner scanner{clock};
    auto hour = scanner.take_number(1, 23);
    if (!scanner.take(":")) return std::nullopt;
    auto seconds = scanner.take_number(2, 59) * 60;
    if (scanner.take(":")) {
        seconds += scanner.take_number(2, 59);
        if (scanner.take(".0"))
            while (scanner.has_digit()) scanner.take_number(1, 0);
    }
    if (const bool is_late = scanner.take("pm"); is_late || scanner.take("am")) {
        if (hour < 1 || hour > 12) return std::nullopt;
        hour = (hour % 12) + (is_late ? 12 : 0);
    }
    scanner.take("uhr");
    LocalTime time{ascii.substr(0, before), (hour * 3'600) + seconds, take_utc_offset(scanner)};
    time.date.erase(time.date.find_last_not_of(", ") + 1);
    return scanner.is_complete() ? std::optional{time} : std::nullopt;
}

text::TimeZone find_machine_zone() {
    return [](std::int64_t instant) -> std::int64_t {
        const auto time = static_cast<std::time_t>(instant);
        std::tm local{};
        return ::localtime_r(&time, &local) != nullptr ? local.tm_gmtoff : 0;
    };
}

}  // namespace tables
