// SPDX-License-Identifier: Apache-2.0

#include "registers/types/value_type.hpp"

namespace registers {

using base::Json;

constinit const ValueType kListType{
    .json_type = "array",
    .describe =
        [](const Json& schema) { return "a JSON list" + describe_size(schema, "Items", "item"); },
    .write_source = [](const Json& schema) { return "[…]" + write_limits(schema); },
    .is_comparable = [](const std::string&) { return false; },
    .noun = "a list",
    .advice = "Ask what it refers to, or if it is empty."};

constinit const ValueType kObjectType{
    .json_type = "object",
    .describe = [](const Json&) -> std::string { return "a JSON object"; },
    .write_source = [](const Json&) -> std::string { return "{ … }"; },
    .is_comparable = [](const std::string&) { return false; },
    .noun = "an object",
    .advice = "You can only ask if it is empty."};

constinit const ValueType kAnyType{
    .json_type = "",
    .describe = [](const Json&) -> std::string { return "any value"; },
    .write_source = [](const Json&) -> std::string { return "value"; }};

}  // namespace registers
