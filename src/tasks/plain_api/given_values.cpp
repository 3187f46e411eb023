// SPDX-License-Identifier: Apache-2.0
#include "plain_api/given_values.hpp"

#include <algorithm>
#include <cstddef>
#include <limits>
#include <utility>
#include <vector>

#include "api/handler_checks.hpp"
#include "base/loose_json.hpp"
#include "client/argument_fields.hpp"
#include "client/errors.hpp"
#include "client/private_values.hpp"
#include "client/user_files.hpp"
#include "contract/disclosure.hpp"
#include "plain_api/catalog.hpp"
#include "plain_api/refusal.hpp"
#include "registers/schema.hpp"
#include "sheets/cell_values.hpp"
#include "tables/record_comparison.hpp"

namespace plain_api {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns the size of the string or the number with which the JSON text begins, or else 1.
std::size_t measure_token(std::string_view text) {
    std::size_t size = 1;
    if (text.front() == '"') {
        while (size < text.size() && text[size] != '"') size += text[size] == '\\' ? 2U : 1U;
        ++size;
    } else if (std::string_view{"-0123456789"}.contains(text.front())) {
        size = text.find_first_not_of("+-.0123456789Ee");
    }
    return std::min(size, text.size());
}

/// Java writes 12345678.5 as 1.23456785E7.  A number that this could round keeps its exponent.
std::string expand_exponent(std::string_view token) {
    const auto mantissa = token.substr(0, token.find_first_of("Ee"));
    const auto digits =
        std::ranges::count_if(mantissa, [](char c) { return c >= '0' && c <= '9'; });
    if (mantissa == token || digits > std::numeric_limits<double>::digits10)
        return std::string{token};
    const auto number = sheets::Decimal::parse(token);
    return number ? number->to_general() : std::string{token};
}

std::string quote_fractions(std::string_view text) {
    std::string quoted;
    while (!text.empty()) {
        const auto token = text.substr(0, measure_token(text));
        const bool is_fraction = token.size() > 1 && token.front() != '"' &&
                                 token.find_first_of(".Ee") != std::string_view::npos;
        quoted += is_fraction ? base::quote_json(expand_exponent(token)) : std::string{token};
        text.remove_prefix(token.size());
    }
    return quoted;
}

Json omit_null_members(const Json& value) {
    auto rest = value.members() != nullptr ? Json::object() : value;
    if (auto* items = rest.array())
        for (Json& item : *items) item = omit_null_members(item);
    for (const auto& [name, member] : loose::members_or_none(value))
        if (!member.is_null()) rest.set(name, omit_null_members(member));
    return rest;
}

}  // namespace

Json parse_body(std::string_view body) try {
    if (body.empty()) return Json::object();
    if (!base::is_utf8(body)) throw Refusal{api::bad_request("The body must be JSON in UTF-8.")};
    auto json = client::parse_user_json(quote_fractions(body), "the body");
    if (json.members() == nullptr)
        throw Refusal{api::bad_request(R"(The body must be one object, such as {"name":"A"}.)")};
    return json;
} catch (const client::RefusedError& error) {
    throw Refusal{api::bad_request(error.what())};
}

Json read_value(const std::string& name, const Json& schema, const Json& given) {
    client::ArgumentField field{name, {name}, contract::plain_schema(schema).value_or(schema)};
    field.about.is_generated = true;  // only its schema makes it a date
    const auto type = loose::text_or_empty(field.schema, "type");
    if (type == "string" && given.string() == nullptr && given.integer() == nullptr)
        refuse_field(name, name + " must be " + field.describe() + '.');
    auto cell = tables::write_cell(omit_null_members(given));
    // pandas writes 7 as 7.0 if its column has a gap.  More zeros could mean thousands.
    if (type == "integer" && cell.ends_with(".0")) cell.resize(cell.size() - 2);
    auto value = field.parse(cell);
    if (!value) refuse_field(name, value.error());
    if (client::has_digests(*value)) refuse_field(name, name + " needs values, and not digests.");
    return std::move(*value);
}

Json read_members(const Json& schema, const Json& given) {
    std::vector<std::string> known;
    for (const auto& member : registers::list_member_schemas(schema)) known.push_back(member.name);
    auto values = Json::object();
    for (const auto& [name, value] : loose::members_or_none(given)) {
        const Json& member = registers::find_member_schema(schema, name);
        if (member.is_null())
            refuse_field(name, "There is no field " + name + '.' + suggest_name(name, known));
        if (!value.is_null()) values.set(name, read_value(name, member, value));
    }
    for (const auto& name : known)
        if (registers::requires_member(schema, name) && values.find(name) == nullptr &&
            name != contract::kReadersArgument)
            refuse_field(name, name + " is missing.");
    return values;
}

void check_normalised(const Json& schema, const Json& given, const Json& normal) {
    for (const auto& [name, value] : loose::members_or_none(normal))
        if (value != loose::member_or_null(given, name))
            read_value(name, registers::find_member_schema(schema, name), value);
}

}  // namespace plain_api
