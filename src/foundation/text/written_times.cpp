// SPDX-License-Identifier: Apache-2.0
#include "text/written_times.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cctype>
#include <cstddef>

#include "text/spellings.hpp"

namespace text {

namespace {

constexpr std::string_view kClockDigits = "0123456789";
constexpr std::size_t kTimeBytesMax = 120;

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
    [[nodiscard]] std::string_view rest() const { return rest_; }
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

std::string to_lower_clock(std::string text) {
    for (char& c : text) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
    return text;
}

/// Returns true if the text has three numbers, or two and a word.
bool may_be_whole_date(std::string_view text) {
    int numbers = 0;
    for (auto at = text.find_first_of(kClockDigits); at != std::string_view::npos;
         at = text.find_first_of(kClockDigits, text.find_first_not_of(kClockDigits, at)))
        ++numbers;
    const bool has_word = text.find_first_not_of("0123456789 .,/-") != std::string_view::npos;
    return numbers >= (has_word ? 2 : 3) && !text.ends_with('-');
}

/// Returns `14:30` for `14h30` and `14.30`, `2:00 pm` for `2 pm`, and nothing for other texts.
std::optional<std::string> add_clock_colon(const std::string& clock) {
    ClockScanner scanner{clock};
    const auto hour = scanner.take_number(1, 23);
    const bool has_point = scanner.take(".");
    const bool has_letter = !has_point && (scanner.take("h ") || scanner.take("h"));
    const auto minute =
        has_point || (has_letter && scanner.has_digit()) ? scanner.take_number(2, 59) : 0;
    const auto rest = scanner.rest();
    const bool has_word = scanner.take("am") || scanner.take("pm") || scanner.take("uhr");
    if (!scanner.is_complete() || !(has_point || has_letter || has_word)) return std::nullopt;
    return fmt::format("{}:{:02}{}", hour, minute, rest);
}

/// Returns false unless the fraction of a second is absent or 0.
bool take_zero_fraction(ClockScanner& scanner) {
    if (scanner.rest().find_first_of(kClockDigits) != 1 || !scanner.take(".")) return true;
    while (scanner.has_digit())
        if (scanner.take_number(1, 99) != 0) return false;
    return true;
}

/// `9:00-11:00` is one.  So is the night `22:00-06:00`, unless a program may have written the date.
bool is_likely_range(const LocalTime& time, bool has_iso_date) {
    constexpr std::int64_t kHalfDaySeconds = 43'200;
    const auto end = -time.offset.value_or(0);
    return end > time.seconds || (!has_iso_date && time.seconds - end >= kHalfDaySeconds);
}

}  // namespace

std::string respell_time_of_day(std::string_view cell) {
    auto text = to_ascii_numerals(cell);
    if (text.size() > kTimeBytesMax || !text.contains(' ')) return text;
    for (const std::string_view half : {"a.m.", "p.m.", "a. m.", "p. m.", "a.m", "p.m"})
        if (const auto at = to_lower_clock(text).find(half); at != std::string::npos)
            text = text.substr(0, at) + half[0] + 'm' + text.substr(at + half.size());
    for (auto at = text.find(' '); at != std::string::npos && !text.contains(':');
         at = text.find(' ', at + 1))
        if (const auto clock = add_clock_colon(to_lower_clock(text.substr(at + 1)));
            clock && may_be_whole_date(text.substr(0, at)))
            text = text.substr(0, at + 1) + *clock;
    for (const std::string_view word :
         {" at ", " à ", " um ", " om ", " alle ", " a las ", " às ", " kl. "})
        if (const auto at = text.find(word);
            at != std::string::npos && text.substr(at + word.size(), 3).contains(':'))
            text.erase(at, word.size() - 1);
    return text;
}

std::expected<LocalTime, TimeFault> split_local_time(std::string_view cell) {
    constexpr std::unexpected kNoClock{TimeFault::no_time};
    const auto ascii = respell_time_of_day(cell);
    const auto colon = ascii.find(':');
    if (colon == std::string::npos || colon == 0) return kNoClock;
    const auto before = ascii.find_last_not_of(kClockDigits, colon - 1);
    if (before == std::string::npos || (ascii[before] != ' ' && ascii[before] != 'T'))
        return kNoClock;
    const auto clock = to_lower_clock(ascii.substr(before + 1));
    ClockScanner scanner{clock};
    auto hour = scanner.take_number(1, 23);
    if (!scanner.take(":")) return kNoClock;
    auto seconds = scanner.take_number(2, 59) * 60;
    const bool has_seconds = scanner.take(":");
    if (has_seconds) seconds += scanner.take_number(2, 59);
    if (has_seconds && !take_zero_fraction(scanner)) return std::unexpected{TimeFault::fraction};
    if (const bool is_late = scanner.take("pm"); is_late || scanner.take("am")) {
        if (hour < 1 || hour > 12) return kNoClock;
        hour = (hour % 12) + (is_late ? 12 : 0);
    }
    scanner.take("uhr");
    const bool is_iso = ascii.find('-') == 4;
    const auto tail = scanner.rest();
    // People write no range in these forms.
    const bool is_formal =
        has_seconds || ascii[before] == 'T' || (is_iso && tail.starts_with(" -"));
    LocalTime time{ascii.substr(0, before), (hour * 3'600) + seconds, take_utc_offset(scanner)};
    time.may_be_range = !is_formal && ClockScanner{tail}.take("-");
    if (time.may_be_range && (!scanner.is_complete() || is_likely_range(time, is_iso)))
        return std::unexpected{TimeFault::range};
    time.date.erase(time.date.find_last_not_of(", ") + 1);
    if (!scanner.is_complete()) return kNoClock;
    return time;
}

}  // namespace text
