// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/schema_members.hpp"

#include "base/loose_json.hpp"
#include "contract/decimal_range.hpp"
#include "contract/disclosure.hpp"
#include "contract/file_schema.hpp"
#include "registers/schema.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

/// `member.type` has the limits of the enclosing lists.
void add_schema_members(Json schema, const std::string& path, SchemaMember member,
                        SchemaMembers& members) {
    if (auto plain = member.is_private ? std::nullopt : contract::plain_schema(schema)) {
        schema = std::move(*plain);
        member.is_private = true;
    }
    if (const auto file = contract::read_file_limits(schema)) {
        member.is_private = member.is_private || file->is_private;
        schema = Json::object({{"type", file->to_source()}});
    }
    if (loose::member_or_null(schema, "properties").members() != nullptr) {
        for (const auto& [name, property] : list_member_schemas(schema)) {
            auto inner = member;
            inner.is_required = member.is_required && requires_member(schema, name);
            add_schema_members(property, path.empty() ? name : path + '.' + name, inner, members);
        }
        return;
    }
    if (const auto range = contract::DecimalRange::of_schema(schema)) {
        schema.set("minimum", range->write_min());
        schema.set("maximum", range->write_max());
    }
    const Json* items = schema.find("items");
    if (schema.members())
        for (const auto& [name, value] : *schema.members())
            if (name != "description" && name != "items" && name != "title")
                member.type.set(path + ' ' + name, value);
    if (items != nullptr) return add_schema_members(*items, path + "[]", member, members);
    members.emplace(path, std::move(member));
}

}  // namespace

SchemaMembers list_schema_members(const Json* schema) {
    SchemaMembers members;
    if (schema != nullptr) add_schema_members(*schema, "", {Json::object()}, members);
    members.erase(std::string{contract::kReadersArgument} + "[]");
    return members;
}

}  // namespace registers
