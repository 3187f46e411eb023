// SPDX-License-Identifier: Apache-2.0
#include "read_model/linked/path_selector.hpp"

#include <cstddef>
#include <ranges>

#include "read_model/histories.hpp"

namespace read_model {

namespace {

RecordIds select_by_reference(const Collection& table, const std::string& reference,
                              SortKeyRanges keys) {
    if (!table.members.contains(reference)) return {};
    return table.list_in_ranges({reference, reference, std::move(keys)});
}

RecordIds select_by_filter(const Collection& table, const registers::Condition& filter) {
    const api::RecordQuery query{.collection = {}, .filters = {filter}};
    const auto filters = make_filters(table.database, query, *table.description);
    if (table.members.empty() || refuse_members(table, query, filters, "")) return {};
    return apply_filters(table, std::nullopt, filters).value();
}

}  // namespace

std::optional<RecordIds> PathSelector::select(const Collection& collection,
                                              const api::ReadRule& rule) const {
    std::optional<RecordIds> selected;
    for (const auto& path : rule.paths)
        selected = intersect(
            selected, select_by_reference(collection, path.reference, find_keys(rule, path)));
    return selected;
}

SortKeyRanges PathSelector::find_keys(const api::ReadRule& rule,
                                      const api::PathFilter& path) const {
    SortKeyRanges keys;
    for (const auto& step : path.steps | std::views::reverse) {
        const auto table = open_(step.collection);
        const auto records = &step == &path.steps.back()
                                 ? select_by_filter(table, path.filter)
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
        if (const auto* facts = table.private_terms->records().at(number).find_facts(*column.table))
            return rights_.may_follow(rule, column, *facts);
    }
    if (column.is_private()) return false;
    const auto writes =
        read_record_writes(table.database, {column.collection, table.read_key(record)}, height_);
    return rights_.may_follow(rule, column, api::RecordOrigins{*column.table, writes}.facts());
}

}  // namespace read_model
