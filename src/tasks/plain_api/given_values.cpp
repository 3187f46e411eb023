// SPDX-License-Identifier: Apache-2.0
#include "plain_api/given_values.hpp"

#include <algorithm>
#include <cstddef>
#include <limits>
#include <utility>
#include <vector>

#include "api/handler_checks.hpp"
#include "api/json_fractions.hpp"
#include "base/loose_json.hpp"
#include "client/argument_fields.hpp"
#include "client/errors.hpp"
#include "client/private_values.hpp"
#include "client/user_files.hpp"
#include "contract/disclosure.hpp"
#include "plain_api/catalog.hpp"
#include "plain_api/refusal.hpp"
#include "registers/schema.hpp"
#include "tables/record_comparison.hpp"

namespace plain_api {

namespace loose = base::loose;
using base::Json;

namespace {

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
    auto json = client::parse_user_json(api::quote_fractions(body), "the body");
    if (json.members() == nullptr)
        throw Refusal{api::bad_request(R"(The body must be one object, such as {"name":"A"}.)")};
    return json;
} catch (const client::RefusedError& error) {
    throw Refusal{api::bad_request(error.what())};
}

Json read_value(const std::string& name, const Json& schema, const Json& given) {
    const auto plain = contract::plain_schema(schema);
    client::ArgumentField field{name, {name}, plain.value_or(schema)};
    field.is_private = plain.has_value();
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
