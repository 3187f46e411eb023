// SPDX-License-Identifier: Apache-2.0
#include "contract/schema.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <string_view>

namespace contract {

using base::Fault;
using base::Json;
using base::Refusal;

std::string json_pointer_step(std::string pointer, std::string_view name) {
    pointer += '/';
    for (const char c : name) {
        if (c == '~')
            pointer += "~0";
        else if (c == '/')
            pointer += "~1";
        else
            pointer += c;
    }
    return pointer;
}

namespace {

struct TypeName {
    std::string_view name;
    Schema::Type type;
};
constexpr std::array<TypeName, 5> kTypes{{{"array", Schema::Type::array},
                                          {"boolean", Schema::Type::boolean},
                                          {"integer", Schema::Type::integer},
                                          {"object", Schema::Type::object},
                                          {"string", Schema::Type::string}}};
struct Keyword {
    std::string_view name;
    std::string_view type;  // the only type that can have the keyword; if empty, all can
};
constexpr std::array<Keyword, 15> kKeywords{{{"additionalProperties", "object"},
                                             {"const", ""},
                                             {"description", ""},
                                             {"enum", ""},
                                             {"format", "string"},
                                             {"items", "array"},
                                             {"maxItems", "array"},
                                             {"maxLength", "string"},
                                             {"maximum", "integer"},
                                             {"minItems", "array"},
                                             {"minLength", "string"},
                                             {"minimum", "integer"},
                                             {"properties", "object"},
                                             {"required", "object"},
                                             {"title", ""}}};
// An argument may have many items that are compared with each of these values, and checking
// arguments costs no gas.
constexpr std::size_t limit_enum(std::int64_t version) { return version >= 4 ? 256 : 64; }

/// `at` is a JSON pointer to the part of the schema that is wrong.
Refusal bad(const std::string& at, std::string_view reason) {
    return {Fault::bad_schema, (at.empty() ? "/" : at) + ": " + std::string{reason}};
}

base::RuleResult<void> check_schema(const Json& schema, const std::string& at,
                                    std::int64_t version);

base::RuleResult<void> check_object_schema(const Json& schema, const std::string& at,
                                           std::int64_t version) {
    const Json* additional = schema.find("additionalProperties");
    if (additional == nullptr || additional->boolean() == nullptr || *additional->boolean())
        return bad(at, "additionalProperties must be false");
    const Json* properties = schema.find("properties");
    if (properties != nullptr && properties->members() == nullptr)
        return bad(at, "properties must be an object");
    if (properties != nullptr)
        for (const auto& [name, property] : *properties->members())
            if (auto result =
                    check_schema(property, json_pointer_step(at + "/properties", name), version);
                !result)
                return result;
    const Json* required = schema.find("required");
    if (required == nullptr) return {};
    if (required->array() == nullptr) return bad(at, "required must be an array");
    std::set<std::string_view> names;
    for (const Json& name : *required->array())
        if (name.string() == nullptr || properties == nullptr ||
            properties->find(*name.string()) == nullptr || !names.insert(*name.string()).second)
            return bad(at, "required must list names of properties, each at most once");
    return {};
}

base::RuleResult<void> check_schema(const Json& schema, const std::string& at,
                                    std::int64_t version) {
    if (schema.members() == nullptr) return bad(at, "a schema must be an object");
    const Json* type = schema.find("type");
    if (type == nullptr || type->string() == nullptr ||
        std::ranges::find(kTypes, *type->string(), &TypeName::name) == kTypes.end())
        return bad(at, "type must be array, boolean, integer, object or string");
    for (const auto& member : *schema.members()) {
        if (member.name == "type") continue;
        const auto keyword = std::ranges::find(kKeywords, member.name, &Keyword::name);
        if (keyword == kKeywords.end() || (member.name == "format" && version < 2))
            return bad(at, "keyword " + member.name + " is not supported");
        if (!keyword->type.empty() && keyword->type != *type->string())
            return bad(at,
                       "keyword " + member.name + " cannot be used with type " + *type->string());
    }
    for (const char* name : {"maxItems", "maxLength", "minItems", "minLength"})
        if (const Json* n = schema.find(name);
            n != nullptr && (n->integer() == nullptr || *n->integer() < 0))
            return bad(at, std::string{name} + " must be an integer from 0");
    for (const char* name : {"maximum", "minimum"})
        if (const Json* n = schema.find(name); n != nullptr && n->integer() == nullptr)
            return bad(at, std::string{name} + " must be an integer");
    for (const char* name : {"title", "description"})
        if (const Json* n = schema.find(name); n != nullptr && n->string() == nullptr)
            return bad(at, std::string{name} + " must be a string");
    if (const Json* n = schema.find("enum");
        n != nullptr &&
        (n->array() == nullptr || n->array()->empty() || n->array()->size() > limit_enum(version)))
        return bad(at, "enum must be an array of 1 to " + std::to_string(limit_enum(version)) +
                           " values");
    const auto format = Format::of_schema(schema);
    if (schema.find("format") != nullptr && !format)
        return bad(at,
                   "format must be date, decimal:N, instant, key, organisation, ref:COLLECTION, "
                   "text or wallet");
    if (format && format->first_version() > version)
        return bad(at, "this format needs protocol version 3");
    if (*type->string() == "object") return check_object_schema(schema, at, version);
    if (*type->string() != "array") return {};
    const Json* items = schema.find("items");
    // Without a schema for its items, an array could contain any value.
    return items == nullptr ? bad(at, "items is missing")
                            : check_schema(*items, at + "/items", version);
}

constexpr std::array<const char*, 3> kMinimums{"minItems", "minLength", "minimum"};
constexpr std::array<const char*, 3> kMaximums{"maxItems", "maxLength", "maximum"};

}  // namespace

base::RuleResult<Schema> Schema::parse(const Json& document, std::int64_t version) {
    if (const auto result = check_schema(document, "", version); !result) return result.error();
    Schema schema;
    schema.document_ = document;
    schema.root_ = compile(document);
    return schema;
}

Schema::Subschema Schema::compile(const Json& document) {
    Subschema node;
    node.type = std::ranges::find(kTypes, *document.find("type")->string(), &TypeName::name)->type;
    for (const char* name : kMinimums)
        if (const Json* limit = document.find(name)) node.minimum = *limit->integer();
    for (const char* name : kMaximums)
        if (const Json* limit = document.find(name)) node.maximum = *limit->integer();
    if (const Json* constant = document.find("const")) node.constant = *constant;
    node.format = Format::of_schema(document);
    if (const Json* allowed = document.find("enum")) node.allowed = *allowed->array();
    if (const Json* items = document.find("items")) node.items.push_back(compile(*items));
    const Json* properties = document.find("properties");
    if (properties == nullptr) return node;
    for (const auto& [name, property] : *properties->members())
        node.properties.push_back({name, false, compile(property)});
    if (const Json* required = document.find("required"))
        for (const Json& name : *required->array())
            std::ranges::lower_bound(node.properties, *name.string(), {}, &Property::name)
                ->required = true;
    return node;
}

}  // namespace contract
