// SPDX-License-Identifier: Apache-2.0
#include "contract/parts.hpp"

#include <map>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "base/id.hpp"
#include "base/loose_json.hpp"

namespace contract {

using base::Json;

namespace {

/// The first value decides the type of the result.  Requires: there is one.
Json merge_values(const std::vector<const Json*>& values) {
    const Json& first = *values.front();
    if (values.size() == 1) return first;
    if (first.array() != nullptr) {
        Json::Array items;
        for (const Json* list : values)
            for (const Json& item : base::loose::items_or_none(*list)) items.push_back(item);
        return items;
    }
    if (first.members() == nullptr) return first;
    std::map<std::string_view, std::vector<const Json*>> by_name;
    for (const Json* object : values)
        for (const auto& [name, value] : base::loose::members_or_none(*object))
            by_name[name].push_back(&value);
    auto merged = Json::object();
    for (const auto& [name, same] : by_name) merged.set(std::string{name}, merge_values(same));
    return merged;
}

}  // namespace

PartKind classify_part(const Json& part) {
    if (part.find("source") != nullptr) return PartKind::source;
    return part.find("image") != nullptr ? PartKind::function : PartKind::description;
}

std::string identify_part(const Json& part) {
    return base::hex(base::sha256(base::write_json(part)));
}

Json join_parts(Json head, std::span<const Json> parts) {
    for (const char* member : {"collections", "description"}) {
        std::vector<const Json*> values;
        for (const Json& part : parts)
            if (const Json* value = part.find(member)) values.push_back(value);
        if (!values.empty()) head.set(member, merge_values(values));
    }
    std::set<std::string> functions;
    std::set<std::string> roles;
    for (const Json& part : parts) {
        for (const auto& function : base::loose::members_or_none(part, "functions"))
            functions.insert(function.name);
        for (auto& role : base::loose::list_texts(part, "powerful_roles"))
            roles.insert(std::move(role));
    }
    head.set("functions", Json::Array(functions.begin(), functions.end()));
    if (!roles.empty()) head.set("powerful_roles", Json::Array(roles.begin(), roles.end()));
    return head;
}

}  // namespace contract
