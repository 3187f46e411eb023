// SPDX-License-Identifier: Apache-2.0
#include "registers/schema.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"
#include "contract/disclosure.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

void unseal_part(SchemaPart& part) {
    while (auto plain = contract::plain_schema(part.schema)) {
        part.schema = std::move(*plain);
        part.is_private = part.is_sealed = true;
    }
}

SchemaPart enter_items(const SchemaPart& list, const Json& items) {
    return {items, list.steps, list.is_required, list.is_private};
}

SchemaPart enter_member(const SchemaPart& object, const base::JsonMember& member) {
    auto part = enter_items(object, member.value);
    part.steps.push_back(member.name);
    part.is_required = object.is_required && requires_member(object.schema, member.name);
    return part;
}

}  // namespace

const Json::Object& list_member_schemas(const Json& schema) {
    return loose::members_or_none(schema, "properties");
}

const Json& find_member_schema(const Json& schema, std::string_view name) {
    return loose::part_or_null(schema, {"properties", name});
}

bool requires_member(const Json& schema, const std::string& name) {
    return std::ranges::any_of(
        loose::items_or_none(loose::member_or_null(schema, "required")),
        [&name](const Json& one) { return one.string() != nullptr && *one.string() == name; });
}

bool has_private_part(const Json& schema) {
    return schema.find("...") != nullptr ||
           std::ranges::any_of(loose::members_or_none(schema), has_private_part,
                               &base::JsonMember::value);
}

Json change_members(Json schema, const MemberChange& change) {
    if (list_member_schemas(schema).empty()) return schema;
    auto members = Json::object();
    Json::Array required;
    for (auto [name, member] : list_member_schemas(schema)) {
        bool is_required = requires_member(schema, name);
        change(name, member, is_required);
        if (is_required) required.emplace_back(name);
        members.set(name, std::move(member));
    }
    schema.set("properties", std::move(members));
    if (!required.empty() || schema.find("required") != nullptr)
        schema.set("required", std::move(required));
    return schema;
}

std::string SchemaPart::path() const { return fmt::format("{}", fmt::join(steps, ".")); }

void walk_schema(SchemaPart part, const std::function<bool(const SchemaPart&)>& visit) {
    unseal_part(part);
    if (!visit(part)) return;
    if (const Json* items = part.schema.find("items"))
        walk_schema(enter_items(part, *items), visit);
    for (const auto& member : list_member_schemas(part.schema))
        walk_schema(enter_member(part, member), visit);
}

Json rewrite_value(SchemaPart part, Json value, const ValueVisitor& visit) {
    unseal_part(part);
    if (!visit(part, value)) return value;
    if (const Json* items = part.schema.find("items"); items != nullptr && value.array() != nullptr)
        for (Json& item : *value.array())
            item = rewrite_value(enter_items(part, *items), std::move(item), visit);
    for (const auto& member : list_member_schemas(part.schema))
        if (const Json* inner = value.find(member.name))
            value.set(member.name, rewrite_value(enter_member(part, member), *inner, visit));
    return value;
}

}  // namespace registers
