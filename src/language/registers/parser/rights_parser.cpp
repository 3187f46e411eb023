// SPDX-License-Identifier: Apache-2.0
#include <optional>
#include <utility>

#include "base/loose_json.hpp"
#include "lang/rights/rights_description.hpp"
#include "registers/parser/parser.hpp"
#include "registers/parser/parts.hpp"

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
    if (where != nullptr) right.where = parse_conditions(*where);
    right.condition = loose::text_or_empty(item, "condition");
    right.needs_reason = item.find("reason") != nullptr;
    right.needs_own_key = item.find("own_key") != nullptr;
    right.is_without_history = item.find("present") != nullptr;
    return right;
}

}  // namespace

Rights parse_rights(const Json& entry) {
    const Json& described = loose::member_or_null(entry, "rights");
    Rights rights{.is_declared = entry.find("rights") != nullptr};
    for (const char* list : {"read", lang::kNarrowReads})
        for (const Json& item : loose::items_or_none(loose::member_or_null(described, list)))
            if (auto right = parse_column_right(item);
                right && !right->roles.empty() &&
                (right->condition.empty() || !right->where.empty()))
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
    rights.certified = loose::text_or_empty(described, "certified");
    return rights;
}

}  // namespace registers
