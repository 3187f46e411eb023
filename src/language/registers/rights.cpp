// SPDX-License-Identifier: Apache-2.0
#include "registers/rights.hpp"

#include <algorithm>
#include <utility>

#include "base/loose_json.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

/// A malformed part must not widen a right.
std::optional<ColumnRight> parse_column_right(const Json& item) {
    const auto* roles = loose::member_or_null(item, "roles").array();
    const Json* where = item.find("where");
    ColumnRight right{loose::list_texts(item, "roles")};
    if (roles == nullptr || roles->size() != right.roles.size() ||
        (where != nullptr && where->array() == nullptr))
        return std::nullopt;
    if (item.find("columns") != nullptr) right.columns = loose::list_texts(item, "columns");
    if (where != nullptr) right.where = *where->array();
    right.condition = loose::text_or_empty(item, "condition");
    right.needs_reason = item.find("reason") != nullptr;
    right.needs_own_key = item.find("own_key") != nullptr;
    return right;
}

}  // namespace

bool ColumnRight::covers(const std::string& member) const {
    return !columns || std::ranges::count(*columns, member) > 0;
}

bool ColumnRight::is_held_with(const std::vector<std::string>& wallet_roles) const {
    return roles.empty() || std::ranges::find_first_of(roles, wallet_roles) != roles.end();
}

Rights Rights::parse(const Json& entry) {
    const Json& described = loose::member_or_null(entry, "rights");
    Rights rights;
    for (const Json& item : loose::items_or_none(loose::member_or_null(described, "read")))
        if (auto right = parse_column_right(item);
            right && !right->roles.empty() && (right->condition.empty() || !right->where.empty()))
            rights.reads.push_back(std::move(*right));
    for (const Json& item : loose::items_or_none(loose::member_or_null(described, "update")))
        if (auto right = parse_column_right(item)) rights.updates.push_back(std::move(*right));
    for (const Json& item : loose::items_or_none(loose::member_or_null(described, "steps")))
        if (auto right = parse_column_right(item))
            rights.steps.push_back({loose::text_or_empty(item, "column"),
                                    loose::list_texts(item, "from"),
                                    loose::text_or_empty(item, "to"),
                                    loose::text_or_empty(item, "label"), std::move(*right)});
    for (const auto& [column, state] : loose::members_or_none(described, "states"))
        rights.states[column] = {loose::text_or_empty(state, "first"),
                                 loose::list_texts(state, "creators")};
    rights.reached = loose::list_texts(described, "reached");
    return rights;
}

std::set<std::string> list_reading_roles(const Json& contract) {
    std::set<std::string> roles;
    for (const auto& collection : loose::members_or_none(contract, "collections"))
        for (const auto& right : Rights::parse(collection.value).reads)
            roles.insert(right.roles.begin(), right.roles.end());
    return roles;
}

}  // namespace registers
