// SPDX-License-Identifier: Apache-2.0
#include "read_model/linked/path_selector.hpp"

#include <algorithm>
#include <cstddef>
#include <ranges>
#include <set>

#include "base/loose_json.hpp"
#include "read_model/histories.hpp"

namespace read_model {

namespace {

RecordIds select_by_reference(const Collection& table, const std::string& reference,
                              SortKeyRanges keys) {
    if (!table.members.contains(reference)) return {};
    return table.list_in_ranges({reference, reference, std::move(keys)});
}

RecordIds select_by_filters(const Collection& table, std::optional<RecordIds> selected,
                            const registers::Conditions& conditions) {
    const api::RecordQuery query{.collection = {}, .filters = conditions};
    const auto filters = make_filters(table.database, query, *table.description);
    if (table.members.empty() || refuse_members(table, query, filters, "")) return {};
    auto passed = apply_filters(table, std::move(selected), filters);
    return passed ? std::move(*passed) : table.list_records();
}

}  // namespace

std::optional<RecordIds> PathSelector::select(const Collection& collection,
                                              const api::ReadRule& rule) const {
    auto selected = select_by_paths(collection, rule, rule.paths);
    if (selected && !rights_.columns().description.rights.certified.empty())
        std::erase_if(*selected, [&](std::int64_t record) {
            return !certifies_present_record(collection, record, rule.paths);
        });
    for (const auto& search : rule.searches)
        selected = intersect(selected, select_by_search(collection, rule, search));
    return selected;
}

std::optional<RecordIds> PathSelector::select_by_paths(
    const Collection& collection, const api::ReadRule& rule,
    const std::vector<api::PathFilter>& paths) const {
    std::optional<RecordIds> selected;
    for (const auto& path : paths)
        selected = intersect(
            selected, select_by_reference(collection, path.reference, find_keys(rule, path)));
    return selected;
}

RecordIds PathSelector::select_by_search(const Collection& collection, const api::ReadRule& rule,
                                         const api::SearchFilter& search) const {
    const auto& reference = search.reference;
    const auto table = open_(reference.collection);
    std::set<std::string> keys;
    for (const auto row :
         select_by_filters(table, select_by_paths(table, rule, search.paths), search.filters))
        if (!rule.is_restricted ||
            rights_.are_set_by_insiders(read_origins(*reference.table, table.read_key(row)),
                                        search.tested))
            keys.insert(base::loose::text_or_empty(table.read_record(row), reference.name()));
    RecordIds records;
    for (const auto& key : keys)
        if (const auto record = collection.find_record(key)) records.push_back(*record);
    std::ranges::sort(records);
    return records;
}

bool PathSelector::certifies_present_record(const Collection& certificates, std::int64_t record,
                                            const std::vector<api::PathFilter>& paths) const {
    const auto issued = read_origins(rights_.columns(), certificates.read_key(record));
    const auto key = base::loose::text_or_empty(issued.present(), "record");
    const auto& table = *paths.front().steps.front().table;
    auto writes = read_record_writes(database_, {table.description.name, key}, height_);
    const api::RecordOrigins now{table, writes};
    std::erase_if(writes.entries,
                  [&](const auto& one) { return one.version.position > issued.creation(); });
    const api::RecordOrigins then{table, writes};
    // A certificate stays that of the person to whom its record referred when it was issued.
    const auto has_same_reference = [&](const api::PathFilter& path) {
        const auto& name = path.steps.front().name();
        return path.steps.size() == 1 || base::loose::member_or_null(then.present(), name) ==
                                             base::loose::member_or_null(now.present(), name);
    };
    return now.creation() <= issued.creation() && std::ranges::all_of(paths, has_same_reference);
}

api::RecordOrigins PathSelector::read_origins(const api::TableRights& table,
                                              const std::string& key) const {
    return {table, read_record_writes(database_, {table.description.name, key}, height_)};
}

SortKeyRanges PathSelector::find_keys(const api::ReadRule& rule,
                                      const api::PathFilter& path) const {
    SortKeyRanges keys;
    for (const auto& step : path.steps | std::views::reverse) {
        const auto table = open_(step.collection);
        const auto records = &step == &path.steps.back()
                                 ? select_by_filters(table, std::nullopt, {path.filter})
                                 : select_by_reference(table, step.name(), std::exchange(keys, {}));
        for (const auto record : records)
            if (may_follow(rule, step, table, record))
                keys.push_back(
                    sort_keys_of_filter(table.read_key(record), &registers::kTextType, true)
                        .front());
    }
    return keys;
}

bool PathSelector::may_follow(const api::ReadRule& rule, const api::ReachedColumn& column,
                              const Collection& table, std::int64_t record) const {
    if (!rule.is_restricted && !column.is_private()) return true;
    if (table.private_terms != nullptr && table.description->has_private()) {
        const auto number = static_cast<std::size_t>(record - table.first_record());
        if (const auto* facts =
                table.private_terms->with_facts().at(number).find_facts(*column.table))
            return rights_.may_follow(rule, column, *facts);
    }
    if (column.is_private()) return false;
    return rights_.may_follow(rule, column,
                              read_origins(*column.table, table.read_key(record)).facts());
}

}  // namespace read_model
