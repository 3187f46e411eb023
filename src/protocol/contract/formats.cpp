// SPDX-License-Identifier: Apache-2.0
#include "contract/formats.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <limits>

#include "base/hash.hpp"
#include "base/id.hpp"
#include "contract/contract.hpp"

namespace contract {

namespace {

constexpr std::int64_t kLastYear = 9'999;
constexpr std::int64_t kDaysIn400Years = 146'097;

constexpr std::int64_t days_before_year(std::int64_t year) {
    const auto past = year - 1;
    return (past * 365) + (past / 4) - (past / 100) + (past / 400);
}
constexpr std::int64_t kDaysBefore1970 = days_before_year(1970);

/// Requires: the month is from 1 to 13.
std::int64_t days_before_month(std::int64_t year, std::int64_t month) {
    constexpr std::array kInCommonYear{0, 31, 59, 90, 120, 151, 181, 212, 243, 273, 304, 334, 365};
    const bool is_leap = days_before_year(year + 1) - days_before_year(year) == 366;
    return kInCommonYear.at(static_cast<std::size_t>(month - 1)) + (is_leap && month > 2 ? 1 : 0);
}

/// Returns -1 if there is another character.  Requires: at most 18 characters.
std::int64_t read_digits(std::string_view digits) {
    std::int64_t number = 0;
    for (const char digit : digits) {
        if (digit < '0' || digit > '9') return -1;
        number = (number * 10) + (digit - '0');
    }
    return number;
}

/// Writes the number over the zeros before `end`.  `fmt::format` would cost more than the gas.
void put_digits(std::string& text, std::size_t end, std::int64_t number) {
    for (; number > 0; number /= 10) text[--end] = static_cast<char>('0' + (number % 10));
}

}  // namespace

std::optional<std::int64_t> parse_date(std::string_view text) {
    if (text.size() != 10 || text[4] != '-' || text[7] != '-') return std::nullopt;
    const auto year = read_digits(text.substr(0, 4));
    const auto month = read_digits(text.substr(5, 2));
    const auto day = read_digits(text.substr(8, 2));
    if (year < 1 || month < 1 || month > 12 || day < 1) return std::nullopt;
    const auto in_year = days_before_month(year, month) + day - 1;
    if (in_year >= days_before_month(year, month + 1)) return std::nullopt;
    return days_before_year(year) + in_year - kDaysBefore1970;
}

std::optional<std::string> write_date(std::int64_t days) {
    if (days < -kDaysBefore1970 || days >= days_before_year(kLastYear + 1) - kDaysBefore1970)
        return std::nullopt;
    days += kDaysBefore1970;
    auto year = (days * 400 / kDaysIn400Years) + 1;  // it is right, or one too low
    if (days_before_year(year + 1) <= days) ++year;
    days -= days_before_year(year);
    auto month = (days / 31) + 1;  // the same holds here
    if (days_before_month(year, month + 1) <= days) ++month;
    std::string text = "0000-00-00";
    put_digits(text, 4, year);
    put_digits(text, 7, month);
    put_digits(text, 10, days - days_before_month(year, month) + 1);
    return text;
}

std::optional<std::int64_t> parse_instant(std::string_view text) {
    if (text.size() != 20 || text[10] != 'T' || text[13] != ':' || text[16] != ':' ||
        text[19] != 'Z')
        return std::nullopt;
    const auto day = parse_date(text.substr(0, 10));
    const auto hour = read_digits(text.substr(11, 2));
    const auto minute = read_digits(text.substr(14, 2));
    const auto second = read_digits(text.substr(17, 2));
    if (!day || std::min({hour, minute, second}) < 0 || hour > 23 || minute > 59 || second > 59)
        return std::nullopt;
    return (*day * kSecondsPerDay) + (hour * 3'600) + (minute * 60) + second;
}

std::optional<std::string> write_instant(std::int64_t seconds) {
    const auto in_day = ((seconds % kSecondsPerDay) + kSecondsPerDay) % kSecondsPerDay;
    const auto day =
        write_date((seconds / kSecondsPerDay) - (seconds % kSecondsPerDay < 0 ? 1 : 0));
    if (!day) return std::nullopt;
    auto text = *day + "T00:00:00Z";
    put_digits(text, 13, in_day / 3'600);
    put_digits(text, 16, in_day / 60 % 60);
    put_digits(text, 19, in_day % 60);
    return text;
}

std::int64_t power_of_ten(int exponent) {
    std::int64_t power = 1;
    for (; exponent > 0; --exponent) power *= 10;
    return power;
}

std::optional<std::int64_t> parse_decimal(std::string_view text, std::int64_t decimals) {
    const bool is_negative = text.starts_with('-');
    if (is_negative) text.remove_prefix(1);
    if (decimals < 1 || std::ssize(text) - 2 < decimals || text.size() > kDecimalDigitsMax + 1)
        return std::nullopt;
    const auto point = text.size() - 1 - static_cast<std::size_t>(decimals);
    if (text[point] != '.' || (point > 1 && text.front() == '0')) return std::nullopt;
    const auto whole = read_digits(text.substr(0, point));
    const auto fraction = read_digits(text.substr(point + 1));
    if (whole < 0 || fraction < 0) return std::nullopt;
    const auto units = (whole * power_of_ten(static_cast<int>(decimals))) + fraction;
    if (is_negative && units == 0) return std::nullopt;
    return is_negative ? -units : units;
}

std::optional<std::string> write_decimal(std::int64_t units, std::int64_t decimals) {
    const auto limit = power_of_ten(kDecimalDigitsMax);
    if (decimals < 1 || decimals >= kDecimalDigitsMax || units <= -limit || units >= limit)
        return std::nullopt;
    const auto one = power_of_ten(static_cast<int>(decimals));
    const auto size = units < 0 ? -units : units;
    return fmt::format("{}{}.{:0{}}", units < 0 ? "-" : "", size / one, size % one, decimals);
}

std::optional<std::int64_t> scale_rounded(std::int64_t a, std::int64_t b, std::int64_t divisor) {
    __extension__ using Wide = __int128;
    if (divisor == 0) return std::nullopt;
    const Wide product = Wide{a} * b;
    const auto size = [](Wide number) { return number < 0 ? -number : number; };
    auto result = (size(product) + (size(divisor) / 2)) / size(divisor);
    if ((product < 0) != (divisor < 0)) result = -result;
    using WordLimits = std::numeric_limits<std::int64_t>;
    if (result < WordLimits::min() || result > WordLimits::max()) return std::nullopt;
    return static_cast<std::int64_t>(result);
}

// Nearly all keys are printable ASCII, which is faster to check.
bool is_record_key(std::string_view key) {
    const auto printable = [](char c) { return c >= 0x20 && c < 0x7F; };
    return !key.empty() && key.size() <= kKeyBytesMax &&
           (std::ranges::all_of(key, printable) || (base::is_utf8(key) && !base::has_control(key)));
}

std::string key_of_parts(const base::Json& parts) {
    auto text = base::write_json(parts);
    return is_record_key(text) ? text : base::hex(base::sha256(text));
}

std::optional<Format> Format::parse(std::string_view name) {
    if (name == "text") return Format{Kind::text};
    if (name == "date") return Format{Kind::date};
    if (name == "key") return Format{Kind::key};
    if (name == "instant") return Format{Kind::instant};
    if (name == "organisation") return Format{Kind::organisation};
    if (name == "wallet") return Format{Kind::wallet};
    const auto argument = name.substr(name.find(':') + 1);
    if (name.starts_with("ref:") && is_name(argument))
        return Format{Kind::ref, 0, std::string{argument}};
    if (name.starts_with("decimal:") && argument.size() == 1 && read_digits(argument) >= 1)
        return Format{Kind::decimal, static_cast<int>(read_digits(argument))};
    return std::nullopt;
}

std::optional<Format> Format::of_schema(const base::Json& schema) {
    const auto* name = schema.find("format");
    return name != nullptr && name->string() != nullptr ? parse(*name->string()) : std::nullopt;
}

std::string Format::find_error(std::string_view value) const {
    switch (kind) {
        case Kind::text: break;
        case Kind::date: return parse_date(value) ? "" : "must be a date such as 2027-03-01";
        case Kind::instant:
            return parse_instant(value) ? "" : "must be a time such as 2027-03-01T09:30:00Z";
        case Kind::organisation: return is_name(value) ? "" : "must be the id of an organisation";
        case Kind::wallet:
            return base::id_from_text<base::WalletId>(value) ? "" : "must be the id of a wallet";
        case Kind::decimal:
            if (parse_decimal(value, decimals)) break;
            return fmt::format("must be a number such as 12.{:0<{}}, with at most {} digits", 5,
                               decimals, kDecimalDigitsMax);
        case Kind::key:
        case Kind::ref:
            return is_record_key(value) ? "" : "must have 1 to 128 bytes and no control characters";
    }
    return {};
}

}  // namespace contract
