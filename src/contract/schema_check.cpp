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

using Node = Schema::Node;
using Property = Schema::Property;
using Type = Schema::Type;

/// A part of the checked value.  The list of its parents leads to the whole value.
struct Place {
    const Place* parent = nullptr;  // null for the whole value
    std::string_view name;          // of a member
    std::size_t index = 0;          // of an item
    bool is_item = false;
};

std::string pointer(const Place& place) {
    if (place.parent == nullptr) return {};
    return json_pointer_step(pointer(*place.parent),
                             place.is_item ? std::to_string(place.index) : std::string{place.name});
}

Refusal wrong(const Place& place, std::string_view reason) {
    const auto at = pointer(place);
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
base::RuleResult<void> check_limits(const Node& node, std::int64_t n, const Place& place) {
    if (n >= node.minimum && n <= node.maximum) return {};
    const bool low = n < node.minimum;
    std::string_view name = low ? "minLength" : "maxLength";
    if (node.type == Type::array) name = low ? "minItems" : "maxItems";
    if (node.type == Type::integer) name = low ? "minimum" : "maximum";
    return wrong(place,
                 std::string{name} + " is " + std::to_string(low ? node.minimum : node.maximum));
}

base::RuleResult<void> check_value(const Node& node, const Json& value, const Place& place,
                                   std::string_view ignored);

/// Members and properties are both sorted by name, so one pass over both is enough.
base::RuleResult<void> check_members(const Node& node, const Json::Object& members,
                                     const Place& place, std::string_view ignored) {
    auto property = node.properties.begin();
    const auto skip_to = [&](std::string_view name) -> base::RuleResult<void> {
        for (; property != node.properties.end() && property->name < name; ++property)
            if (property->required) return wrong({&place, property->name}, "is missing");
        return {};
    };
    for (const auto& [name, member] : members) {
        if (name == ignored && !ignored.empty()) continue;
        if (auto result = skip_to(name); !result) return result;
        if (property == node.properties.end() || property->name != name)
            return wrong({&place, name}, "unknown member");
        if (auto result = check_value(property->node, member, {&place, name}, {}); !result)
            return result;
        ++property;
    }
    for (; property != node.properties.end(); ++property)
        if (property->required) return wrong({&place, property->name}, "is missing");
    return {};
}

base::RuleResult<void> check_value(const Node& node, const Json& value, const Place& place,
                                   std::string_view ignored) {
    if (const auto error = type_error(value, node.type); !error.empty()) return wrong(place, error);
    if (node.constant && !(*node.constant == value))
        return wrong(place, "is not the value that the schema requires");
    if (!node.allowed.empty() && std::ranges::find(node.allowed, value) == node.allowed.end())
        return wrong(place, "is not one of the allowed values");
    if (const auto* text = value.string())
        return check_limits(node, static_cast<std::int64_t>(base::code_points(*text)), place);
    if (const auto* number = value.integer()) return check_limits(node, *number, place);
    if (const auto* members = value.members()) return check_members(node, *members, place, ignored);
    const auto* items = value.array();
    if (items == nullptr) return {};
    if (auto result = check_limits(node, static_cast<std::int64_t>(items->size()), place); !result)
        return result;
    for (std::size_t i = 0; i < items->size(); ++i)
        if (auto result = check_value(node.items.front(), (*items)[i], {&place, {}, i, true}, {});
            !result)
            return result;
    return {};
}

}  // namespace

base::RuleResult<void> Schema::check(const Json& value, std::string_view ignored) const {
    return check_value(root_, value, {}, ignored);
}

}  // namespace contract
