// SPDX-License-Identifier: Apache-2.0
#include "registers/types/type_json.hpp"

#include <utility>

#include "base/loose_json.hpp"
#include "contract/decimal_range.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "registers/schema.hpp"
#include "registers/types/kind.hpp"
#include "registers/types/value_type.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

/// No rule checks the schema of a private value.  A deeper type would make the answer unreadable.
constexpr int kTypeDepthMax = 11;
constexpr std::int64_t kDateCharacters = 10;
constexpr std::int64_t kWalletCharacters = 43;

bool is_bare_text(const Json& schema) {
    return read_declared_kind(schema) == Kind::string && schema.find("format") == nullptr;
}

bool has_length(const Json& schema, std::int64_t length) {
    return read_limits(schema) == std::pair{length, length};
}

Json write_file_type(const contract::FileLimits& limits) {
    const auto& types = limits.media_types;
    auto type = Json::object({{"bytes_max", limits.bytes_max},
                              {"kind", "file"},
                              {"media_types", Json::Array(types.begin(), types.end())}});
    if (limits.is_private) type.set("private", true);
    return type;
}

void add_limits(Json& type, const Json& schema) {
    const auto values = read_column_type(schema);
    if (const auto range = contract::DecimalRange::of_schema(schema))
        type.set("range", Json::Array{range->write_min(), range->write_max()});
    if (values.is(kDecimalType)) type.set("decimals", values.decimals);
    if (!values.is(kIntegerType) && !values.is(kTextType) && !values.is(kListType)) return;
    const auto [low, high] = read_limits(schema);
    if (low > (values.is(kIntegerType) ? -base::kJsonIntegerMax : 0)) type.set("min", low);
    if (high < base::kJsonIntegerMax) type.set("max", high);
}

/// The title of a schema can name its kind, and its description can hold its range.
void add_hints(Json& type, const Json& schema, std::string_view name) {
    const auto title = loose::text_or_empty(schema, "title");
    const auto description = loose::text_or_empty(schema, "description");
    if (!title.empty() && title != loose::text_or_empty(type, "kind")) type.set("title", title);
    if (!description.empty() && type.find("range") == nullptr) type.set("description", description);
    if (loose::text_or_empty(schema, "format") == "key") type.set("key", true);
    if (is_presumed_date(schema, name)) type.set("presumed", "date");
    if (is_bare_text(schema) && has_length(schema, kWalletCharacters))
        type.set("presumed", "wallet");
}

Json write_nested_type(const Json& schema, std::string_view name, int depth);

void add_parts(Json& type, const Json& schema, int depth) {
    auto parts = Json::object();
    Json::Array required;
    for (const auto& [name, part] : list_member_schemas(schema)) {
        if (name == contract::kReadersArgument) continue;
        parts.set(name, write_nested_type(part, name, depth + 1));
        if (requires_member(schema, name)) required.emplace_back(name);
    }
    if (parts.members()->empty()) return;
    type.set("parts", std::move(parts));
    type.set("required", std::move(required));
}

Json write_nested_type(const Json& schema, std::string_view name, int depth) {
    if (const auto plain = contract::plain_schema(schema)) {
        auto type = write_nested_type(*plain, name, depth);
        type.set("private", true);
        return type;
    }
    if (const auto limits = contract::read_file_limits(schema)) return write_file_type(*limits);
    const auto kind = read_declared_kind(schema);
    auto type = Json::object({{"kind", std::string{name_kind(kind)}}});
    add_limits(type, schema);
    add_hints(type, schema, name);
    if (kind == Kind::ref) type.set("target", read_column_type(schema).target);
    if (const Json* only = schema.find("const"))
        type.set("choices", Json::Array{*only});
    else if (const auto& choices = loose::member_or_null(schema, "enum"); choices.array())
        type.set("choices", choices);
    if (depth == kTypeDepthMax) return type;
    if (kind == Kind::list)
        type.set("items",
                 write_nested_type(loose::member_or_null(schema, "items"), name, depth + 1));
    add_parts(type, schema, depth);
    return type;
}

}  // namespace

Json write_type(const Json& schema, std::string_view name) {
    return write_nested_type(schema, name, 0);
}

bool is_presumed_date(const Json& schema, std::string_view name) {
    if (!is_bare_text(schema)) return false;
    for (const char* keyword : {"description", "title"})
        if (const auto hint = loose::text_or_empty(schema, keyword); hint.contains("YYYY-MM-DD"))
            return !hint.contains(":MM") && !hint.contains(":mm");
    return has_length(schema, kDateCharacters) &&
           (name == "day" || name == "date" || name.ends_with("_date"));
}

}  // namespace registers
