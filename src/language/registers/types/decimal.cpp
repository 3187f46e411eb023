// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <algorithm>
#include <cstdlib>

#include "contract/decimal_range.hpp"
#include "registers/types/value_type.hpp"

namespace registers {

using base::Json;

namespace {

int count_decimals(std::string_view number) {
    return static_cast<int>(number.size() - number.find('.') - 1);
}

std::string write_zeros(const ColumnType& type) {
    return std::string(static_cast<std::size_t>(type.decimals), '0');
}

std::string describe_decimal(const Json& schema) {
    const auto decimals = read_column_type(schema).decimals;
    const auto digits = fmt::format("with at most {} {} after the point", decimals,
                                    decimals == 1 ? "digit" : "digits");
    if (const auto range = contract::DecimalRange::of_schema(schema))
        return fmt::format("a number {} {}", range->describe(), digits);
    return fmt::format("a number {}, and {} before it", digits,
                       contract::kDecimalDigitsMax - decimals);
}

Json make_decimal_example(const Json& schema) {
    const auto decimals = read_column_type(schema).decimals;
    const auto [low, high] = read_limits(schema);
    return contract::write_decimal(std::clamp(contract::power_of_ten(decimals), low, high),
                                   decimals)
        .value();
}

/// Makes 1.500 of 1.5 and of 1.5000.  Returns a number that would need rounding as it is.
Json read_decimal(const std::string& text, const ColumnType& type) {
    const auto point = std::min(text.find('.'), text.size());
    auto fraction = text.substr(std::min(point + 1, text.size()));
    fraction.erase(fraction.find_last_not_of('0') + 1);
    if (std::ssize(fraction) > type.decimals) return text;
    const auto whole =
        fraction.empty() && text.substr(0, point) == "-0" ? "0" : text.substr(0, point);
    fraction.resize(static_cast<std::size_t>(type.decimals), '0');
    const auto padded = whole + '.' + fraction;
    return contract::parse_decimal(padded, type.decimals) ? padded : text;
}

/// Accepts any number of decimals, so `2`, `2.0` and `2.000` have the same key.
std::optional<std::string> make_decimal_sort_key(const std::string& text) {
    const auto number = text + (text.contains('.') ? "" : ".0");
    const auto units = contract::parse_decimal(number, count_decimals(number));
    if (!units) return std::nullopt;
    const auto one = contract::power_of_ten(count_decimals(number));
    const auto rest = (*units % one + one) % one;
    auto fraction = std::to_string(one + rest).substr(1);
    fraction.erase(fraction.find_last_not_of('0') + 1);
    return make_number_sort_key((*units - rest) / one, fraction);
}

SqlType make_numeric_type(const ColumnType& type) {
    return {fmt::format("numeric({}, {})", contract::kDecimalDigitsMax, type.decimals),
            fmt::format("^-?[0-9]{{1,{}}}[.][0-9]{{{}}}$",
                        contract::kDecimalDigitsMax - type.decimals, type.decimals)};
}

std::optional<std::string> write_exact_number(const std::string& text, const ColumnType& type) {
    constexpr int kExactDigits = 15;
    const auto units = contract::parse_decimal(text, type.decimals);
    if (!units || std::abs(*units) >= contract::power_of_ten(kExactDigits)) return std::nullopt;
    return text;
}

CellFormat make_decimal_format(const ColumnType& type) {
    return {"0." + write_zeros(type),
            [type](const std::string& text) { return write_exact_number(text, type); }};
}

}  // namespace

constinit const ValueType kDecimalType{
    .json_type = "string",
    .format = contract::Format::Kind::decimal,
    .describe = describe_decimal,
    .write_source =
        [](const Json& schema) {
            if (const auto range = contract::DecimalRange::of_schema(schema))
                return range->to_source();
            return fmt::format("decimal({})", read_column_type(schema).decimals);
        },
    .make_example = make_decimal_example,
    .read = read_decimal,
    .is_comparable =
        [](const std::string& text) { return make_decimal_sort_key(text).has_value(); },
    .noun = "a decimal",
    .advice = "Write at most 18 digits with a point, such as 1.5 or -20.",
    .make_sort_key = make_decimal_sort_key,
    .make_sql_type = make_numeric_type,
    .make_cell_format = make_decimal_format,
    .library_alias = "DecimalText"};

}  // namespace registers
