// SPDX-License-Identifier: Apache-2.0

#include "registers/types/value_type.hpp"

namespace registers {

using base::Json;

namespace {

/// Matches only days that exist, because one failed cast would make the whole query fail.
constexpr const char* kDatePattern =
    "^(?!0000)([0-9]{4}-((0[1-9]|1[0-2])-(0[1-9]|1[0-9]|2[0-8])|(0[13-9]|1[0-2])-(29|30)|"
    "(0[13578]|1[02])-31)|([0-9]{2}(0[48]|[2468][048]|[13579][26])|([02468][048]|[13579][26])00)"
    "-02-29)$";

/// Programs disagree about the days before 1900-03-01, because Excel has a 29 February in 1900.
std::optional<std::string> write_serial_date(const std::string& text) {
    constexpr std::int64_t kSerialOf1970 = 25'569;
    const auto days = contract::parse_date(text);
    if (!days || text < "1900-03-01") return std::nullopt;
    return std::to_string(*days + kSerialOf1970);
}

std::optional<std::string> make_date_sort_key(const std::string& text) {
    return contract::parse_date(text) ? std::optional{'5' + text} : std::nullopt;
}

}  // namespace

constinit const ValueType kDateType{
    .json_type = "string",
    .format = contract::Format::Kind::date,
    .describe = [](const Json&) -> std::string { return "a date as YYYY-MM-DD"; },
    .write_source = [](const Json& schema) { return "date" + write_limits(schema); },
    .make_example = [](const Json&) -> Json { return "2027-03-01"; },
    .is_comparable = [](const std::string& text) { return contract::parse_date(text).has_value(); },
    .noun = "a date",
    .advice = "Write a day that exists as YYYY-MM-DD, such as 2027-01-25.",
    .make_sort_key = make_date_sort_key,
    .make_sql_type = [](const ColumnType&) { return SqlType{"date", kDatePattern}; },
    .make_cell_format =
        [](const ColumnType&) { return CellFormat{"yyyy\\-mm\\-dd", write_serial_date}; },
    .library_alias = "DateText"};

}  // namespace registers
