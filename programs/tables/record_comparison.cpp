// SPDX-License-Identifier: Apache-2.0
#include "programs/tables/record_comparison.hpp"

#include <algorithm>

#include "programs/jotchain/private_values.hpp"

namespace programs {

using base::Json;

namespace {

bool is_part_of_key(const std::string& key, const Json& value) {
    return ('/' + key + '/').contains('/' + write_cell(value) + '/');
}

void compare_member(const std::string& name, const Json* before, const Json* after,
                    RecordDifference& difference) {
    if (before && after && *before == *after) return;
    const bool is_unreadable = before && after && has_digests(*before);
    difference.is_certain = difference.is_certain || !is_unreadable;
    difference.members += (difference.members.empty() ? "" : ", ") + name;
    if (is_unreadable)
        difference.members += " (cannot be compared)";
    else if (after == nullptr)
        difference.members += " (is removed)";
    else if (before && *before == Json{Json::Array{}} && !after->array())
        difference.members += " (was erased)";
}

}  // namespace

Json values_of_action(Json action) {
    action.erase("action");
    const auto& arguments = *action.members();
    return arguments.size() == 1 && arguments[0].value.members() ? arguments[0].value : action;
}

std::string write_cell(const Json& value) {
    return value.string() ? *value.string() : base::write_json(value);
}

bool is_key_from_values(const std::string& key, const Json& values) {
    return std::ranges::any_of(
        *values.members(), [&](const auto& member) { return is_part_of_key(key, member.value); });
}

bool has_values(const std::string& key, const Json& record, const Json& values) {
    return std::ranges::all_of(*values.members(), [&](const auto& member) {
        if (const Json* stored = record.find(member.name)) return *stored == member.value;
        return record == member.value || is_part_of_key(key, member.value);
    });
}

RecordDifference compare_records(const Json& before, const Json& after, const Json& values) {
    RecordDifference difference;
    if (!before.members() || !after.members()) {
        compare_member("the record", &before, after.is_null() ? nullptr : &after, difference);
        return difference;
    }
    for (const auto& [name, value] : *before.members())
        if (values.find(name) || (name != "by" && name != "changed_by" && name != "changed_at"))
            compare_member(name, &value, after.find(name), difference);
    for (const auto& [name, value] : *after.members())
        if (!before.find(name)) compare_member(name, nullptr, &value, difference);
    return difference;
}

}  // namespace programs
