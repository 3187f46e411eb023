// SPDX-License-Identifier: Apache-2.0

#include "registers/types/value_type.hpp"

namespace registers {

using base::Json;

namespace {

/// Spreadsheets write capital letters.
Json read_boolean(const std::string& text, const ColumnType& /*type*/) {
    if (text == "true" || text == "TRUE" || text == "True" || text == "yes") return true;
    if (text == "false" || text == "FALSE" || text == "False" || text == "no") return false;
    return text;
}

bool is_boolean(const std::string& text) {
    return base::parse_json(text).value_or(Json{}).boolean() != nullptr;
}

}  // namespace

constinit const ValueType kBooleanType{
    .json_type = "boolean",
    .describe = [](const Json&) -> std::string { return "true or false"; },
    .write_source = [](const Json&) -> std::string { return "bool"; },
    .make_example = [](const Json&) -> Json { return true; },
    .read = read_boolean,
    .is_comparable = is_boolean,
    .noun = "a Boolean",
    .advice = "Write true or false.",
    .make_sql_type = [](const ColumnType&) { return SqlType{"boolean"}; }};

}  // namespace registers
