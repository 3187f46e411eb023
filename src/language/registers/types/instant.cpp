// SPDX-License-Identifier: Apache-2.0
// A cell of a workbook has no time zone, so an exported time stays a text in UTC.
#include <optional>
#include <string>

#include "registers/types/value_type.hpp"

namespace registers {

using base::Json;

namespace {

bool is_instant(const std::string& text) { return contract::parse_instant(text).has_value(); }

std::optional<std::string> make_instant_sort_key(const std::string& text) {
    return is_instant(text) ? std::optional{'5' + text} : std::nullopt;
}

SqlType make_timestamp_type(const MemberType& type) {
    auto day = kDateType.make_sql_type(type).pattern;
    day.pop_back();  // the `$`
    return {"timestamptz", day + "T([01][0-9]|2[0-3])(:[0-5][0-9]){2}Z$"};
}

}  // namespace

constinit const ValueType kInstantType{
    .json_type = "string",
    .format = contract::Format::Kind::instant,
    .describe = [](const Json&) -> std::string { return "a time as YYYY-MM-DDTHH:MM:SSZ"; },
    .write_source = [](const Json&) -> std::string { return "time"; },
    .make_example = [](const Json&) -> Json { return "2027-03-01T09:30:00Z"; },
    .is_comparable = is_instant,
    .noun = "a time",
    .advice = "Write it in UTC, such as 2027-01-25T09:30:00Z.",
    .make_sort_key = make_instant_sort_key,
    .make_sql_type = make_timestamp_type,
    .library_alias = "TimeText"};

}  // namespace registers
