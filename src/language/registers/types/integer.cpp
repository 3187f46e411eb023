// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <algorithm>
#include <charconv>

#include "registers/types/value_type.hpp"

namespace registers {

using base::Json;

namespace {

std::string describe_integer(const Json& schema) {
    const auto [low, high] = read_limits(schema);
    const bool has_low = low > -base::kJsonIntegerMax;
    if (high >= base::kJsonIntegerMax)
        return has_low ? fmt::format("a whole number of at least {}", low) : "a whole number";
    return has_low ? fmt::format("a whole number from {} to {}", low, high)
                   : fmt::format("a whole number of at most {}", high);
}

Json make_integer_example(const Json& schema) {
    const auto [low, high] = read_limits(schema);
    return std::min(std::max<std::int64_t>(1, low), high);
}

Json read_integer(const std::string& text, const ColumnType& /*type*/) {
    std::int64_t number = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
    const bool is_number = read.ec == std::errc{} && read.ptr == text.data() + text.size() &&
                           number >= -base::kJsonIntegerMax && number <= base::kJsonIntegerMax;
    return is_number ? Json{number} : Json{text};
}

bool is_integer(const std::string& text) {
    return base::parse_json(text).value_or(Json{}).integer() != nullptr;
}

}  // namespace

/// A whole part has at most 17 digits, so all sums have the same length.
std::string make_number_sort_key(std::int64_t floor, const std::string& fraction) {
    return '1' + std::to_string(floor + 500'000'000'000'000'000) + fraction;
}

constinit const ValueType kIntegerType{
    .json_type = "integer",
    .describe = describe_integer,
    .write_source = [](const Json& schema) { return "int" + write_limits(schema); },
    .make_example = make_integer_example,
    .read = read_integer,
    .is_comparable = is_integer,
    .noun = "a whole number",
    .advice = "Write only digits, such as 42 or -7.",
    .make_sql_type = [](const ColumnType&) { return SqlType{"bigint"}; }};

}  // namespace registers
