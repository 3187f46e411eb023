// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <limits>

#include "base/loose_json.hpp"
#include "contract/decimal_range.hpp"
#include "contract/file_schema.hpp"
#include "registers/types/kind.hpp"
#include "registers/types/value_type.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

std::string describe_file_limits(const contract::FileLimits& limits) {
    auto text = " of at most " + contract::write_exact_size(limits.bytes_max);
    for (const auto& type : limits.media_types)
        text += (&type == limits.media_types.data() ? " and of the type " : " or ") + type;
    return text + ", given as @PATH";
}

std::string list_choices(const Json& choices) {
    std::vector<std::string> texts;
    for (const Json& choice : loose::items_or_none(choices))
        texts.push_back(base::write_json(choice));
    return fmt::format("{}", fmt::join(texts, ", "));
}

}  // namespace

ColumnType read_column_type(const Json& schema) {
    const auto format = contract::Format::of_schema(schema);
    ColumnType type{&value_type_of(read_kind(schema))};
    if (type.is(kDecimalType)) type.decimals = format.value().decimals;
    if (type.is(kTextType)) type.choices = loose::list_texts(schema, "enum");
    if (type.is(kTextType) && format) type.target = format->collection;
    if (type.is(kTextType)) type.pattern = find_pattern(loose::text_or_empty(schema, "title"));
    if (type.is(kListType))
        type.target = read_column_type(loose::member_or_null(schema, "items")).target;
    return type;
}

std::pair<std::int64_t, std::int64_t> read_limits(const Json& schema) {
    constexpr auto kNone = std::numeric_limits<std::int64_t>::max();
    constexpr std::int64_t kKeyLengthMax = contract::kKeyBytesMax;
    const auto type = loose::text_or_empty(schema, "type");
    const auto format = loose::text_or_empty(schema, "format");
    const bool is_key = format == "key" || format.starts_with("ref:");
    if (const auto range = contract::DecimalRange::of_schema(schema))
        return {range->min, range->max};
    if (format.starts_with("decimal:")) return {-kNone, kNone};
    if (type == "integer")
        return {loose::number_or(schema, "minimum", -kNone),
                loose::number_or(schema, "maximum", kNone)};
    if (type == "array")
        return {loose::number_or(schema, "minItems", 0),
                loose::number_or(schema, "maxItems", kNone)};
    return {loose::number_or(schema, "minLength", is_key ? 1 : 0),
            loose::number_or(schema, "maxLength", is_key ? kKeyLengthMax : kNone)};
}

std::string write_limits(const Json& schema) {
    const auto [low, high] = read_limits(schema);
    return high < base::kJsonIntegerMax ? fmt::format("({}..{})", low, high) : "";
}

std::string describe_size(const Json& schema, const std::string& keyword, const std::string& unit) {
    const auto low = loose::number_or(schema, "min" + keyword, 0);
    const auto high = loose::number_or(schema, "max" + keyword, -1);
    const auto count = [&unit](std::int64_t n) {
        return std::to_string(n) + ' ' + unit + (n == 1 ? "" : "s");
    };
    if (high < 0) return low == 0 ? "" : " of at least " + count(low);
    if (low == high) return " of " + count(high);
    return (low == 0 ? " of at most " : " of " + std::to_string(low) + " to ") + count(high);
}

std::string describe_type(const Json& schema) {
    if (const auto file = contract::read_file_limits(schema))
        return "a file" + describe_file_limits(*file);
    if (const auto file = contract::read_file_limits(loose::member_or_null(schema, "items")))
        return "a list" + describe_size(schema, "Items", "file") + ", each" +
               describe_file_limits(*file);
    if (const Json* constant = schema.find("const")) return base::write_json(*constant);
    if (const Json* choices = schema.find("enum")) return "one of " + list_choices(*choices);
    return read_column_type(schema).kind->describe(schema);
}

std::string write_type_source(const Json& schema) {
    if (const auto file = contract::read_file_limits(schema)) return file->to_source();
    if (const Json* choices = schema.find("enum")) return "string(" + list_choices(*choices) + ')';
    return read_column_type(schema).kind->write_source(schema);
}

}  // namespace registers
