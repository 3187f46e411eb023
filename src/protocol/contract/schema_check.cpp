// SPDX-License-Identifier: Apache-2.0
// Checks values against a schema.  Every node does this for every action, so it copies nothing, and
// writes a JSON pointer only when a value does not match.
#include <algorithm>

#include "contract/schema.hpp"

namespace contract {

using base::Fault;
using base::Json;
using base::Refusal;

namespace {

using Subschema = Schema::Subschema;
using Property = Schema::Property;
using Type = Schema::Type;

/// A part of the checked value.  The list of its parents leads to the whole value.
struct Location {
    const Location* parent = nullptr;  // null for the whole value
    std::string_view name;             // of a member
    std::size_t index = 0;             // of an item
    bool is_item = false;
};

std::string pointer(const Location& location) {
    if (location.parent == nullptr) return {};
    return json_pointer_step(pointer(*location.parent), location.is_item
                                                            ? std::to_string(location.index)
                                                            : std::string{location.name});
}

Refusal wrong(const Location& location, std::string_view reason) {
    const auto at = pointer(location);
    return {Fault::bad_arguments, (at.empty() ? "/" : at) + ": " + std::string{reason}};
}

/// Returns an empty text if the value has the type.
std::string_view type_error(const Json& value, Type type) {
    switch (type) {
        case Type::array: return value.array() != nullptr ? "" : "must be an array";
        case Type::boolean: return value.boolean() != nullptr ? "" : "must be a boolean";
        case Type::integer: return value.integer() != nullptr ? "" : "must be an integer";
        case Type::object: return value.members() != nullptr ? "" : "must be an object";
        case Type::string: return value.string() != nullptr ? "" : "must be a string";
    }
    return "";
}

/// `n` is the number of items or code points, or the integer itself.
base::RuleResult<void> check_limits(const Subschema& node, std::int64_t n,
                                    const Location& location) {
    if (n >= node.minimum && n <= node.maximum) return {};
    const bool low = n < node.minimum;
    std::string_view name = low ? "minLength" : "maxLength";
    if (node.type == Type::array) name = low ? "minItems" : "maxItems";
    if (node.type == Type::integer) name = low ? "minimum" : "maximum";
    return wrong(location,
                 std::string{name} + " is " + std::to_string(low ? node.minimum : node.maximum));
}

base::RuleResult<void> check_value(const Subschema& node, const Json& value,
                                   const Location& location, std::string_view ignored);

/// Members and properties are both sorted by name, so one pass over both is enough.
base::RuleResult<void> check_members(const Subschema& node, const Json::Object& members,
                                     const Location& location, std::string_view ignored) {
    auto property = node.properties.begin();
    const auto skip_to = [&](std::string_view name) -> base::RuleResult<void> {
        for (; property != node.properties.end() && property->name < name; ++property)
            if (property->required) return wrong({&location, property->name}, "is missing");
        return {};
    };
    for (const auto& [name, member] : members) {
        if (name == ignored && !ignored.empty()) continue;
        if (auto result = skip_to(name); !result) return result;
        if (property == node.properties.end() || property->name != name)
            return wrong({&location, name}, "unknown member");
        if (auto result = check_value(property->node, member, {&location, name}, {}); !result)
            return result;
        ++property;
    }
    for (; property != node.properties.end(); ++property)
        if (property->required) return wrong({&location, property->name}, "is missing");
    return {};
}

base::RuleResult<void> check_value(const Subschema& node, const Json& value,
                                   const Location& location, std::string_view ignored) {
    if (const auto error = type_error(value, node.type); !error.empty())
        return wrong(location, error);
    if (node.constant && !(*node.constant == value))
        return wrong(location, "is not the value that the schema requires");
    if (!node.allowed.empty() && std::ranges::find(node.allowed, value) == node.allowed.end())
        return wrong(location, "is not one of the allowed values");
    if (node.format)
        if (const auto error = node.format->find_error(*value.string()); !error.empty())
            return wrong(location, error);
    if (const auto* text = value.string())
        return check_limits(node, static_cast<std::int64_t>(base::code_points(*text)), location);
    if (const auto* number = value.integer()) return check_limits(node, *number, location);
    if (const auto* members = value.members())
        return check_members(node, *members, location, ignored);
    const auto* items = value.array();
    if (items == nullptr) return {};
    if (auto result = check_limits(node, static_cast<std::int64_t>(items->size()), location);
        !result)
        return result;
    for (std::size_t i = 0; i < items->size(); ++i)
        if (auto result =
                check_value(node.items.front(), (*items)[i], {&location, {}, i, true}, {});
            !result)
            return result;
    return {};
}

}  // namespace

base::RuleResult<void> Schema::check(const Json& value, std::string_view ignored) const {
    return check_value(root_, value, {}, ignored);
}

}  // namespace contract
