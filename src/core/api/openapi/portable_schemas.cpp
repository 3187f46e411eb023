// SPDX-License-Identifier: Apache-2.0
#include "api/openapi/portable_schemas.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/assert.hpp"

namespace api {

using base::Json;

namespace {

bool is_schema_of(std::string_view type, const Json& schema) {
    const Json* found = schema.find("type");
    return found != nullptr && *found == Json{type};
}

/// Returns a schema that accepts at least the values of both.
Json unite_schemas(Json first, Json second) {
    first.erase("description");
    second.erase("description");
    if (first == second) return first;
    const bool are_texts = is_schema_of("string", first) && is_schema_of("string", second);
    return are_texts ? Json::object({{"type", "string"}}) : Json::object();
}

class PortableSchemaWriter {
  public:
    explicit PortableSchemaWriter(const Json& named_schemas) : named_schemas_{named_schemas} {}

    [[nodiscard]] Json rewrite(const Json& part) const {
        if (const auto* items = part.array()) {
            Json::Array list;
            for (const Json& item : *items) list.push_back(rewrite(item));
            return list;
        }
        if (part.members() == nullptr) return part;
        auto json = Json::object();
        for (const auto& [name, member] : *part.members()) json.set(name, rewrite(member));
        if (is_schema_of("integer", json)) json.set("format", "int64");
        if (json.find("oneOf") != nullptr) return join_alternatives(std::move(json));
        if (has_several_types(json) || refers_to_any_value(json))
            return hide_from_generators(std::move(json));
        return json;
    }

  private:
    static bool has_several_types(const Json& schema) {
        const Json* type = schema.find("type");
        return type != nullptr && type->array() != nullptr &&
               std::ranges::count_if(*type->array(),
                                     [](const Json& one) { return one != Json{"null"}; }) > 1;
    }

    /// The empty condition always holds.
    static Json hide_from_generators(Json schema) {
        auto json = Json::object({{"if", Json::object()}});
        if (const Json* text = schema.find("description")) json.set("description", *text);
        schema.erase("description");
        json.set("then", std::move(schema));
        return json;
    }

    [[nodiscard]] Json resolve(const Json& schema) const {
        const Json* reference = schema.find("$ref");
        if (reference == nullptr) return schema;
        const std::string_view path = *reference->string();
        const Json* target = named_schemas_.find(path.substr(path.rfind('/') + 1));
        JOT_ASSERT(target != nullptr);
        return *target;
    }

    /// NSwag makes a class for each named schema without a type, and a class takes only objects.
    [[nodiscard]] bool refers_to_any_value(const Json& schema) const {
        const Json* reference = schema.find("$ref");
        if (reference == nullptr || !reference->string()->contains("/schemas/")) return false;
        const Json target = resolve(schema);
        if (target.find("type") != nullptr) return has_several_types(target);
        return rewrite(target).find("type") == nullptr;
    }

    [[nodiscard]] Json join_alternatives(Json schema) const {
        Json alternatives = *schema.find("oneOf");
        auto all = Json::object();
        for (const Json& alternative : *alternatives.array()) {
            const Json resolved = resolve(alternative);
            const Json* members = resolved.find("properties");
            if (members == nullptr) return hide_from_generators(std::move(schema));
            for (const auto& [name, member] : *members->members()) {
                const Json* earlier = all.find(name);
                all.set(name, earlier == nullptr ? member : unite_schemas(*earlier, member));
            }
        }
        schema.erase("oneOf");
        schema.set("anyOf", std::move(alternatives));
        schema.set("type", "object");
        schema.set("properties", rewrite(all));
        schema.set("additionalProperties", false);
        return schema;
    }

    const Json& named_schemas_;
};

}  // namespace

Json make_schemas_portable(const Json& document) {
    return PortableSchemaWriter{*document.find("components")->find("schemas")}.rewrite(document);
}

}  // namespace api
