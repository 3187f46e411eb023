// SPDX-License-Identifier: Apache-2.0
#include "registers/lineage.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <ranges>
#include <set>
#include <utility>

#include "base/loose_json.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns an empty text if the record has none of the names.
std::string find_stored_name(const std::vector<std::string>& names, const Json& record) {
    for (const auto& name : names)
        if (record.find(name) != nullptr) return name;
    return {};
}

void keep_newest_member(Json& record, const std::vector<std::string>& names,
                        const std::string& shown_name) {
    const auto stored = find_stored_name(names, record);
    if (stored.empty()) return;
    auto value = *record.find(stored);
    for (const auto& name : names) record.erase(name);
    record.set(shown_name, std::move(value));
}

}  // namespace

std::vector<std::string> Lineage::stored_names(const std::string& member) const {
    auto names = list_former_names(member);
    names.push_back(member);
    return names;
}

std::string Lineage::current_name(const std::string& name) const {
    for (const auto& [member, former] : former_names)
        if (std::ranges::contains(former, name)) return member;
    return name;
}

Json Lineage::current_form(Json record) const {
    if (record.members() == nullptr) return record;
    for (const auto& [member, former] : former_names) {
        std::optional<Json> value;
        for (const auto& name : stored_names(member)) {
            if (const Json* stored = record.find(name); stored != nullptr && !value)
                value = *stored;
            record.erase(name);
        }
        if (value) record.set(member, std::move(*value));
    }
    for (const auto& name : removed) record.erase(name);
    for (const auto& [name, value] : defaults)
        if (record.find(name) == nullptr) record.set(name, value);
    return record;
}

std::vector<std::string> Lineage::list_former_names(const std::string& member) const {
    return former_names.contains(member) ? former_names.at(member) : std::vector<std::string>{};
}

std::vector<std::string> Lineage::list_all_names(const std::string& column) const {
    auto names = stored_names(column);
    std::ranges::copy(list_predecessors(column), std::back_inserter(names));
    return names;
}

std::vector<std::string> Lineage::list_changed_columns() const {
    std::set<std::string> columns;
    for (const auto* names : {&predecessors, &former_names})
        for (const auto& member : *names | std::views::keys) columns.insert(find_column(member));
    return {columns.begin(), columns.end()};
}

std::string Lineage::find_successor(const std::string& member) const {
    for (const auto& [column, old] : replaced)
        if (old == member) return column;
    return {};
}

bool Lineage::is_removed(const std::string& member) const {
    return std::ranges::contains(removed, member);
}

std::string Lineage::find_column(const std::string& stored) const {
    for (const auto& [column, names] : predecessors)
        if (std::ranges::contains(names, stored)) return column;
    return current_name(stored);
}

std::vector<std::string> Lineage::list_predecessors(const std::string& column) const {
    return predecessors.contains(column) ? predecessors.at(column) : std::vector<std::string>{};
}

std::string Lineage::find_replaced(const std::string& column) const {
    return replaced.contains(column) ? replaced.at(column) : "";
}

Json Lineage::join(Json record) const {
    for (const auto& column : list_changed_columns())
        keep_newest_member(record, list_all_names(column), column);
    return record;
}

Json Lineage::join_change(Json change) const {
    if (predecessors.empty() && former_names.empty()) return change;
    const auto listed = loose::list_texts(change, "changed");
    std::set<std::string> changed{listed.begin(), listed.end()};
    Json::Array converted;
    for (const auto& column : list_changed_columns()) {
        const auto earlier = list_predecessors(column);
        const auto names = list_all_names(column);
        const auto from = find_stored_name(names, loose::member_or_null(change, "before"));
        const auto to = find_stored_name(names, loose::member_or_null(change, "after"));
        // A column that was only renamed keeps the name that it had after this change.
        const auto shown_name = earlier.empty() ? to : column;
        if (earlier.empty() && (from == to || from.empty() || to.empty())) continue;
        const bool has_changed = changed.contains(to) ||
                                 (changed.contains(from) && current_name(from) != current_name(to));
        for (const auto& name : names) changed.erase(name);
        if (has_changed) changed.insert(shown_name);
        for (const char* side : {"before", "after"})
            if (const Json* stored = change.find(side)) {
                auto record = *stored;
                keep_newest_member(record, names, shown_name);
                change.set(side, std::move(record));
            }
        if (has_changed && !is_removed(column) && !to.empty() &&
            std::ranges::contains(earlier, from) && !std::ranges::contains(earlier, to))
            converted.emplace_back(column);
    }
    change.set("changed", Json::Array(changed.begin(), changed.end()));
    change.set("converted", std::move(converted));
    if (predecessors.empty()) return change;
    std::set<std::string> erased;
    for (const auto& name : loose::list_texts(change, "erased")) erased.insert(find_column(name));
    if (!erased.empty()) change.set("erased", Json::Array(erased.begin(), erased.end()));
    return change;
}

}  // namespace registers
