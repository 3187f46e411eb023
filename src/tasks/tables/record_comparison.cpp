// SPDX-License-Identifier: Apache-2.0
#include "tables/record_comparison.hpp"

#include <algorithm>

#include "client/private_values.hpp"

namespace tables {

using namespace client;
using base::Json;

namespace {

bool is_part_of_key(const std::string& key, const Json& value) {
    if (key.starts_with('['))
        if (const auto parts = base::parse_json(key);
            parts && std::ranges::count(*parts->array(), value) > 0)
            return true;
    return ('/' + key + '/').contains('/' + write_cell(value) + '/');
}

void compare_member(const std::string& name, const Json* before, const Json* after,
                    RecordDifference& difference) {
    if (before && after && *before == *after) return;
    difference.changes.push_back({name, before ? *before : Json{}, after ? *after : Json{}});
    const bool is_unreadable = before && after && has_digests(*before);
    difference.is_certain = difference.is_certain || !is_unreadable;
    difference.members +=
        (difference.members.empty() ? "" : ", ") + (name.empty() ? "the record" : name);
    if (is_unreadable)
        difference.members += " (cannot be compared)";
    else if (after == nullptr)
        difference.members += " (is removed)";
    else if (before && restores_erased_value(*before, *after))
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

bool restores_erased_value(const Json& before, const Json& after) {
    if (before == Json{Json::Array{}}) return !after.array() && !after.is_null();
    return before.members() && std::ranges::any_of(*before.members(), [&](const auto& member) {
               const Json* value = after.find(member.name);
               return value && restores_erased_value(member.value, *value);
           });
}

RecordDifference compare_records(const Json& before, const Json& after, const Json& values) {
    RecordDifference difference;
    if (!before.members() || !after.members()) {
        compare_member("", &before, after.is_null() ? nullptr : &after, difference);
        return difference;
    }
    for (const auto& [name, value] : *before.members())
        if (values.find(name) || (name != "by" && name != "changed_by" && name != "changed_at"))
            compare_member(name, &value, after.find(name), difference);
    for (const auto& [name, value] : *after.members())
        if (!before.find(name)) compare_member(name, nullptr, &value, difference);
    return difference;
}

}  // namespace tables
