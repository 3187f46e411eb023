// SPDX-License-Identifier: Apache-2.0
#include "registers/read_value.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <utility>

#include "contract/decimal_range.hpp"
#include "contract/disclosure.hpp"
#include "contract/formats.hpp"
#include "registers/table.hpp"
#include "registers/types/instant.hpp"
#include "text/spellings.hpp"

namespace registers {

using base::Json;

namespace {

/// A date with dots begins with the day.  One with slashes is ambiguous, and stays as it is.
std::string respell_dotted_date(const std::string& date) {
    const auto first = date.find('.');
    const auto last = date.rfind('.');
    if (first == last) return date;
    return fmt::format("{}-{:0>2}-{:0>2}", date.substr(last + 1),
                       date.substr(first + 1, last - first - 1), date.substr(0, first));
}

/// If the clocks show a time twice, it means the earlier one, as in an import.
std::expected<std::string, Mistake> add_zone_to_time(const std::string& time,
                                                     const text::TimeZone& zone) {
    const auto local = parse_local_time(time);
    if (!local) return time;
    const auto instants = text::list_instants(zone, *local);
    if (instants.empty()) return std::unexpected{Mistake::skipped_time};
    return contract::write_instant(instants.front()).value_or(time);
}

/// Returns the text as a program would have written it.
std::expected<std::string, Mistake> respell_local_text(const ColumnType& type,
                                                       const std::string& typed,
                                                       const Locale& locale) {
    if (locale.spelling == Locale::Spelling::stored) return typed;
    if (type.is(kInstantType)) return add_zone_to_time(typed, locale.zone);
    if (type.is(kDateType)) return respell_dotted_date(text::to_ascii_numerals(typed));
    if (type.is(kIntegerType)) return text::to_ascii_numerals(typed);
    if (!type.is(kDecimalType)) return typed;
    const auto number = read_in_type(exchange_marks(text::to_ascii_numerals(typed), locale), type);
    if (!number) return std::unexpected{Mistake::not_of_type};
    return *number->string();
}

bool has_date_form(std::string_view text) {
    const auto fits = [](char c, char form) {
        return form == '-' ? c == '-' : c >= '0' && c <= '9';
    };
    return std::ranges::equal(text, std::string_view{"YYYY-MM-DD"}, fits);
}

/// The text must have the form of a date.  Only a schema refuses the year 0, a leap year.
bool is_calendar_date(const std::string& text) {
    const auto known = text.starts_with("0000") ? "2000" + text.substr(4) : text;
    return contract::parse_date(known).has_value();
}

/// A browser's field makes the year 85 of the keys 030485.
bool has_early_year(const ColumnType& type, const Json& value) {
    if (!type.is(kDateType) && !type.is(kInstantType)) return false;
    const auto day = std::string_view{*value.string()}.substr(0, 10);
    return has_date_form(day) && day.starts_with('0');
}

}  // namespace

bool is_mistyped_address(const ColumnType& type, std::string_view text) {
    return type.pattern != nullptr &&
           (!type.pattern->matches(text) || type.pattern->is_mistyped(text));
}

std::string exchange_marks(std::string number, const Locale& locale) {
    if (locale.spelling != Locale::Spelling::decimal_comma) return number;
    for (char& c : number)
        if (c == '.' || c == ',') c = c == '.' ? ',' : '.';
    return number;
}

std::expected<Json, Mistake> convert_text(const ColumnType& type, const std::string& text,
                                          const Locale& locale) {
    if (!base::is_utf8(text) || text.contains('\0'))
        return std::unexpected{Mistake::bad_characters};
    if (type.pattern != nullptr && !type.pattern->matches(text))
        return std::unexpected{Mistake::not_of_pattern};
    auto spelt = respell_local_text(type, text, locale);
    if (!spelt) return std::unexpected{spelt.error()};
    if (type.is(kDateType) && !has_date_form(*spelt)) return std::unexpected{Mistake::not_of_type};
    if (type.is(kDateType) && !is_calendar_date(*spelt))
        return std::unexpected{Mistake::no_such_day};
    auto value =
        type.kind->read != nullptr ? type.kind->read(*spelt, type) : Json{std::move(*spelt)};
    if (locale.is_of_person && has_early_year(type, value))
        return std::unexpected{Mistake::early_year};
    return value;
}

bool fits_schema(const contract::Schema& schema, const Json& value, std::string_view ignored) {
    return schema.check(value, ignored) && contract::check_decimal_ranges(schema.document(), value);
}

bool fits_disclosure(const Json& value) {
    // A disclosure is `["SALT",VALUE]` in base64url, and so is its salt.
    constexpr std::size_t kFrameBytes = ((contract::kSaltBytes * 4) + 2) / 3 + 5;
    return base::write_json(value).size() + kFrameBytes <= contract::kDisclosureBytesMax / 4 * 3;
}

std::expected<Json, Mistake> read_value(const ColumnType& type, const contract::Schema& schema,
                                        const std::string& text, const Locale& locale) {
    auto value = convert_text(type, text, locale);
    if (!value) return value;
    if (!fits_schema(schema, *value)) return std::unexpected{Mistake::outside_schema};
    if (type.is_private && !fits_disclosure(*value))
        return std::unexpected{Mistake::too_many_bytes};
    return value;
}

}  // namespace registers
