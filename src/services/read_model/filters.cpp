// SPDX-License-Identifier: Apache-2.0
#include "read_model/filters.hpp"

#include <algorithm>
#include <utility>

#include "api/records/record_filters.hpp"
#include "read_model/similar_keys.hpp"

namespace read_model {

using api::FilterOperator;

namespace {

SortKeyRanges invert_ranges(SortKeyRanges ranges) {
    std::ranges::sort(ranges, {}, &SortKeyRange::first);
    ranges.push_back({kAfterSortKeys, kAfterSortKeys});
    SortKeyRanges gaps;
    std::string next;
    for (const auto& [first, end] : ranges) {
        if (first >= end && first != kAfterSortKeys) continue;
        if (next < first) gaps.push_back({next, first});
        next = std::max(next, end);
    }
    return gaps;
}

/// Returns the keys that are in both lists, as ranges that are in order and do not overlap.
SortKeyRanges intersect_ranges(SortKeyRanges a, SortKeyRanges b) {
    auto outside = invert_ranges(std::move(a));
    for (auto& range : invert_ranges(std::move(b))) outside.push_back(std::move(range));
    return invert_ranges(std::move(outside));
}

/// A comparison accepts only values of the same type.
SortKeyRanges compare_with(SortKeyRanges equal, FilterOperator op) {
    for (auto& range : equal) {
        const auto type = sort_keys_like(range.first);
        if (op == FilterOperator::lt) range = {type.first, range.first};
        if (op == FilterOperator::le) range = {type.first, range.end};
        if (op == FilterOperator::gt) range = {range.end, type.end};
        if (op == FilterOperator::ge) range = {range.first, type.end};
    }
    return equal;
}

/// `database` may be null.
SortKeyRanges find_ranges(Database* database, const api::RecordQuery::Filter& filter,
                          const registers::ValueType* kind) {
    SortKeyRanges equal;
    for (const auto& value : api::list_filter_values(filter).value_or(std::vector<std::string>{})) {
        const bool is_exact = filter.op == FilterOperator::refers ||
                              (database != nullptr && is_one_of_two_keys(*database, value));
        for (auto& range : sort_keys_of_filter(value, kind, is_exact))
            equal.push_back(std::move(range));
    }
    switch (filter.op) {
        case FilterOperator::eq:
        case FilterOperator::in:
        case FilterOperator::refers: return equal;
        case FilterOperator::ne: return invert_ranges(equal);
        case FilterOperator::empty:
            return filter.value == "false" ? invert_ranges(sort_keys_of_empty())
                                           : sort_keys_of_empty();
        case FilterOperator::lt:
        case FilterOperator::le:
        case FilterOperator::gt:
        case FilterOperator::ge: break;
    }
    if (kind == &registers::kTextType) equal = {equal.front()};
    if (kind == &registers::kIntegerType || kind == &registers::kBooleanType)
        equal = {equal.back()};
    return compare_with(std::move(equal), filter.op);
}

}  // namespace

void Filter::widen(const SortKeyRanges& more) {
    ranges = invert_ranges(intersect_ranges(invert_ranges(ranges), invert_ranges(more)));
}

bool Filter::accepts(std::string_view sort_key) const {
    return std::ranges::any_of(ranges, [sort_key](const SortKeyRange& range) {
        return sort_key >= range.first && sort_key < range.end;
    });
}

bool Filter::passes(const base::Json& record, const registers::Table& description) const {
    return std::ranges::any_of(sort_keys_of(index, {}, record, description),
                               [this](const std::string& sort_key) { return accepts(sort_key); });
}

std::string name_reference_index(const registers::Table& description, const std::string& path) {
    // A member that is one text needs no second index.
    const bool is_one_text =
        description.type_of(path).is(registers::kTextType) && !path.contains('.');
    return is_one_text ? path : std::string{kItemsPrefix} + path;
}

Filter make_plain_filter(const api::RecordQuery::Filter& wanted, const registers::ValueType* kind) {
    return {wanted.member, wanted.member, find_ranges(nullptr, wanted, kind)};
}

std::vector<Filter> make_filters(Database& database, const api::RecordQuery& query,
                                 const registers::Table& description) {
    std::vector<Filter> filters;
    for (const auto& wanted : query.filters) {
        Filter filter{wanted.member, wanted.member, {{"", kAfterSortKeys}}, true, true};
        const auto* kind = description.type_of(wanted.member).kind;
        if (wanted.op == FilterOperator::refers && description.types.contains(wanted.member))
            filter.member = wanted.member.substr(0, wanted.member.find('.'));
        if (wanted.op == FilterOperator::refers)
            filter.index = name_reference_index(description, wanted.member);
        const bool has_items = filter.index != wanted.member;
        if (has_items) kind = &registers::kAnyType;
        auto same = std::ranges::find(filters, filter.index, &Filter::index);
        if (has_items || same == filters.end()) same = filters.insert(filters.end(), filter);
        same->tests_only_emptiness &= wanted.op == FilterOperator::empty;
        same->accepts_missing &= same->tests_only_emptiness && wanted.value == api::kEmptyOrMissing;
        same->ranges = intersect_ranges(same->ranges, find_ranges(&database, wanted, kind));
    }
    return filters;
}

}  // namespace read_model
