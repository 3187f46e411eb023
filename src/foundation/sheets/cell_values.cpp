// SPDX-License-Identifier: Apache-2.0
#include "sheets/cell_values.hpp"

#include <fmt/core.h>
#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>

namespace sheets {

namespace {

constexpr std::int64_t kSecondsInDay = 86'400;
constexpr double kDaysMax = 2'958'466;  // the end of the year 9999

OwnedCell make_overflow_cell() { return {"###", {}, CellType::error}; }

std::string write_clock(std::int64_t seconds) {
    return fmt::format("{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60);
}

/// `days` counts from 0000-03-01, so that a leap day is the last day of its year.
std::string write_calendar_day(std::int64_t days) {
    const auto in_era = days % 146'097;  // an era has 400 years
    const auto year = (in_era - in_era / 1460 + in_era / 36'524 - in_era / 146'096) / 365;
    const auto in_year = in_era - (365 * year + year / 4 - year / 100);
    const auto month = (5 * in_year + 2) / 153;
    return fmt::format("{:04}-{:02}-{:02}", days / 146'097 * 400 + year + (month >= 10 ? 1 : 0),
                       (month + 2) % 12 + 1, in_year - (153 * month + 2) / 5 + 1);
}

/// In `shape`, 0 matches any digit.
bool starts_with_shape(std::string_view text, std::string_view shape) {
    return std::ranges::equal(text.substr(0, shape.size()), shape, [](char c, char wanted) {
        return wanted == '0' ? c >= '0' && c <= '9' : c == wanted;
    });
}

/// Reads what follows the P of a duration such as PT13H45M00S, and returns days.
std::optional<double> parse_iso_duration(std::string_view text) {
    constexpr std::string_view kUnits = "DHMS";
    constexpr std::array kInDay{1.0, 24.0, 1440.0, 86'400.0};
    double days = 0;
    while (!text.empty()) {
        if (text.starts_with('T')) text.remove_prefix(1);
        const auto end = text.find_first_of(kUnits);
        const auto count = Decimal::parse(text.substr(0, end));
        if (!count || end == std::string_view::npos) return std::nullopt;
        days += count->to_double() / kInDay.at(kUnits.find(text[end]));
        text.remove_prefix(end + 1);
    }
    return days;
}

}  // namespace

std::optional<Decimal> Decimal::parse(std::string_view text) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n+"), text.size()));
    text = text.substr(0, text.find_last_not_of(" \t\r\n") + 1);
    Decimal number;
    const auto [end, error] = std::from_chars(text.begin(), text.end(), number.value_);
    if (error != std::errc{} || end != text.end() || !std::isfinite(number.value_))
        return std::nullopt;
    if (number.value_ == 0) return number;
    const auto written = fmt::format("{:.14e}", std::abs(number.value_));  // d.dddddddddddddde+dd
    number.digits_ = written[0] + written.substr(2, 14);
    number.digits_.erase(number.digits_.find_last_not_of('0') + 1);
    number.point_ = std::stoi(written.substr(17)) + 1;
    return number;
}

std::optional<Decimal> Decimal::remove_binary_error() const {
    constexpr int kExactDecimals = 9;
    constexpr int kInexactDigitsMin = 12;
    if (std::ssize(digits_) < kInexactDigitsMin || std::ssize(digits_) - point_ <= kExactDecimals)
        return std::nullopt;
    const auto [whole, fraction] = round(0, kExactDecimals);
    if (!fraction.ends_with("0000")) return std::nullopt;
    auto exact = parse((value_ < 0 ? "-0" : "0") + whole + '.' + fraction);
    if (!exact || exact->value_ != 0) return exact;
    // What remains of a difference that should be 0 has only a few bits, unlike a tiny quantity.
    int power = 0;
    const double bits = std::frexp(value_, &power) * 4096;
    return std::abs(bits - std::round(bits)) < 1e-9 ? std::optional{Decimal{}} : std::nullopt;
}

Decimal::Digits Decimal::round(int shift, int decimals) const {
    // With zeros before the digits, there is always one that a carry can increase.
    const int zeros = std::max(1, 1 - point_ - shift);
    const int whole_size = zeros + point_ + shift;
    const auto point = static_cast<std::size_t>(whole_size);
    const auto size = point + static_cast<std::size_t>(decimals);
    auto digits = std::string(static_cast<std::size_t>(zeros), '0') + digits_;
    const bool rounds_up = size < digits.size() && digits[size] >= '5';
    digits.resize(size, '0');
    if (rounds_up) {
        const auto last = digits.find_last_not_of('9');
        ++digits[last];
        digits.resize(last + 1);
        digits.resize(size, '0');
    }
    const auto first = std::min(digits.find_first_not_of('0'), point);
    return {digits.substr(first, point - first), digits.substr(point)};
}

std::string Decimal::to_plain() const {
    const auto [whole, fraction] = round(0, std::max(0, static_cast<int>(digits_.size()) - point_));
    return (value_ < 0 ? "-" : "") + (whole.empty() ? "0" : whole) +
           (fraction.empty() ? "" : '.' + fraction);
}

std::string Decimal::to_general() const {
    if (!is_too_long() && point_ > -15) return to_plain();
    const auto rest = digits_.size() > 1 ? '.' + digits_.substr(1) : "";
    return fmt::format("{}{}{}E{:+03}", value_ < 0 ? "-" : "", digits_[0], rest, exponent());
}

OwnedCell make_number_cell(const Decimal& number, std::string shown) {
    if (number.is_too_long() || shown.find_first_not_of('#') == std::string::npos)
        shown = number.to_general();
    return {std::move(shown), number.to_plain(), CellType::number};
}

OwnedCell make_date_cell(double days, bool counts_from_1904) {
    constexpr std::int64_t kDayZero = 693'899;  // 1899-12-30
    if (counts_from_1904) days += 1462;
    if (days <= -693'593 || days >= kDaysMax) return make_overflow_cell();
    const auto seconds = std::llround(days * kSecondsInDay) + kDayZero * kSecondsInDay;
    auto day = seconds / kSecondsInDay;
    // Excel takes 1900 for a leap year.
    const bool is_false_leap_day = !counts_from_1904 && day == kDayZero + 60;
    if (!counts_from_1904 && day > kDayZero && day < kDayZero + 60) ++day;
    auto text = is_false_leap_day ? "1900-02-29" : write_calendar_day(day);
    if (seconds % kSecondsInDay != 0) text += 'T' + write_clock(seconds % kSecondsInDay);
    return {text, text, CellType::date};
}

OwnedCell make_time_cell(double days) {
    if (!(std::abs(days) < kDaysMax)) return make_overflow_cell();
    const auto seconds = std::llround(days * kSecondsInDay);
    const auto text = (seconds < 0 ? "-" : "") + write_clock(std::abs(seconds));
    return {text, text, CellType::time};
}

OwnedCell make_iso_cell(std::string_view text) {
    const auto make = [text](std::size_t size, CellType type) {
        return OwnedCell{std::string{text.substr(0, size)}, std::string{text.substr(0, size)},
                         type};
    };
    if (starts_with_shape(text, "0000-00-00T00:00:00") && text.substr(11, 8) != "00:00:00")
        return make(19, CellType::date);
    if (starts_with_shape(text, "0000-00-00")) return make(10, CellType::date);
    if (starts_with_shape(text, "00:00:00")) return make(8, CellType::time);
    const bool is_negative = text.starts_with("-P");
    if (is_negative || text.starts_with('P'))
        if (const auto days = parse_iso_duration(text.substr(is_negative ? 2 : 1)))
            return make_time_cell(is_negative ? -*days : *days);
    return {std::string{text}};
}

}  // namespace sheets
