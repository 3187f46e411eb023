// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "base/loose_json.hpp"
#include "registers/types/value_type.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

using FormatKind = contract::Format::Kind;

std::string describe_text(const Json& schema) {
    if (const auto* pattern = read_column_type(schema).pattern)
        return std::string{pattern->noun} + ", such as " + pattern->example;
    auto text = "text" + describe_size(schema, "Length", "character");
    const auto format = contract::Format::of_schema(schema);
    if (!format) return text;
    if (format->kind == FormatKind::ref) return "the key of a record in " + format->collection;
    return text +
           (format->kind == FormatKind::key ? " on one line" : ", which may have several lines");
}

std::string write_text_source(const Json& schema) {
    if (const auto* pattern = read_column_type(schema).pattern) return pattern->name;
    if (const auto target = read_column_type(schema).target; !target.empty())
        return "ref " + target;
    const auto format = loose::text_or_empty(schema, "format");
    return (format.empty() ? "string" : format) + write_limits(schema);
}

/// It is too short for a schema that demands a very long text.
Json make_text_example(const Json& schema) {
    if (const auto* pattern = read_column_type(schema).pattern) return pattern->example;
    constexpr std::int64_t kLengthMax = 1 << 16;
    std::string text = "text";
    const auto [low, high] = read_limits(schema);
    const auto size = std::min({std::max(std::ssize(text), low), high, kLengthMax});
    text.resize(static_cast<std::size_t>(std::max<std::int64_t>(size, 0)), 'x');
    return text;
}

}  // namespace

constinit const ValueType kTextType{
    .json_type = "string",
    .describe = describe_text,
    .write_source = write_text_source,
    .make_example = make_text_example,
    .make_sql_type = [](const ColumnType&) { return SqlType{"text"}; }};

}  // namespace registers
