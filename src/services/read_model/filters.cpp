// SPDX-License-Identifier: Apache-2.0
#include "read_model/filters.hpp"

#include <algorithm>
#include <utility>

#include "api/records/record_filters.hpp"
#include "contract/formats.hpp"
#include "read_model/similar_keys.hpp"
#include "registers/types/instant.hpp"
#include "zones/zones.hpp"

namespace read_model {

using registers::Operator;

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
SortKeyRanges compare_with(SortKeyRanges equal, Operator op) {
    for (auto& range : equal) {
        const auto type = sort_keys_like(range.first);
        if (op == Operator::lt) range = {type.first, range.first};
        if (op == Operator::le) range = {type.first, range.end};
        if (op == Operator::gt) range = {range.end, type.end};
        if (op == Operator::ge) range = {range.first, type.end};
    }
    return equal;
}

SortKeyRange find_span_range(registers::TimeSpan span) {
    const auto key_of = [](std::int64_t seconds, const char* outside) {
        const auto& type = registers::kInstantType;
        return type.make_sort_key(contract::write_instant(seconds).value_or(outside)).value();
    };
    return {key_of(span.first, "0001-01-01T00:00:00Z"),
            key_of(span.last, "9999-12-31T23:59:59Z") + '\0'};
}

/// `database` may be null.
SortKeyRanges find_ranges(Database* database, const registers::Condition& filter,
                          const registers::ValueType* kind, const text::TimeZone& zone) {
    SortKeyRanges equal;
    for (const auto& value : api::list_filter_values(filter).value_or(std::vector<std::string>{})) {
        if (const auto span = kind == &registers::kInstantType
                                  ? registers::parse_queried_span(value, zone)
                                  : std::nullopt) {
            equal.push_back(find_span_range(*span));
            continue;
        }
        const bool is_exact = filter.op == Operator::refers ||
                              (database != nullptr && is_one_of_two_keys(*database, value));
        for (auto& range : sort_keys_of_filter(value, kind, is_exact))
            equal.push_back(std::move(range));
    }
    switch (filter.op) {
        case Operator::eq:
        case Operator::in:
        case Operator::refers: return equal;
        case Operator::ne: return invert_ranges(equal);
        case Operator::empty:
            return filter.write_value() == "false" ? invert_ranges(sort_keys_of_empty())
                                                   : sort_keys_of_empty();
        case Operator::lt:
        case Operator::le:
        case Operator::gt:
        case Operator::ge: break;
        case Operator::revoked:
        case Operator::some:
        case Operator::none:
        case Operator::invalid: return {};
    }
    if (kind == &registers::kTextType) equal = {equal.front()};
    if (kind == &registers::kIntegerType || kind == &registers::kBooleanType)
        equal = {equal.back()};
    return compare_with(std::move(equal), filter.op);
}

}  // namespace

void SortKeyFilter::widen(const SortKeyRanges& more) {
    ranges = invert_ranges(intersect_ranges(invert_ranges(ranges), invert_ranges(more)));
}

bool SortKeyFilter::accepts(std::string_view sort_key) const {
    return std::ranges::any_of(ranges,
                               [sort_key](const SortKeyRange& range) {
                                   return sort_key >= range.first && sort_key < range.end;
                               }) &&
           (!narrows || narrows(sort_key));
}

bool SortKeyFilter::passes(const base::Json& record, const registers::Table& description) const {
    return std::ranges::any_of(sort_keys_of(index, {}, record, description),
                               [this](const std::string& sort_key) { return accepts(sort_key); });
}

std::string name_reference_index(const registers::Table& description, const std::string& path) {
    // A member that is one text needs no second index.
    const bool is_one_text =
        description.type_of(path).is(registers::kTextType) && !path.contains('.');
    return is_one_text ? path : std::string{kItemsPrefix} + path;
}

text::TimeZone find_query_zone(const api::RecordQuery& query) {
    if (auto zone = zones::find(query.time_zone)) return zone;
    return [seconds = query.utc_offset.minutes * 60](std::int64_t /*instant*/) { return seconds; };
}

SortKeyFilter make_plain_filter(const registers::Condition& wanted,
                                const registers::ValueType* kind) {
    return {wanted.column, wanted.column, find_ranges(nullptr, wanted, kind, {})};
}

std::vector<SortKeyFilter> make_filters(Database& database, const api::RecordQuery& query,
                                        const registers::Table& description) {
    std::vector<SortKeyFilter> filters;
    const auto zone = find_query_zone(query);
    for (const auto& wanted : query.filters) {
        SortKeyFilter filter{wanted.column, wanted.column, {{"", kAfterSortKeys}}, true, true};
        const auto* kind = description.type_of(wanted.column).kind;
        if (wanted.op == Operator::refers && description.find_path(wanted.column) != nullptr)
            filter.member = wanted.column.substr(0, wanted.column.find('.'));
        if (wanted.op == Operator::refers)
            filter.index = name_reference_index(description, wanted.column);
        const bool has_items = filter.index != wanted.column;
        if (has_items) kind = &registers::kAnyType;
        auto same = std::ranges::find(filters, filter.index, &SortKeyFilter::index);
        if (has_items || same == filters.end()) same = filters.insert(filters.end(), filter);
        same->needs_only_digest &= wanted.op == Operator::empty;
        same->accepts_missing &=
            same->needs_only_digest && wanted.write_value() == registers::kEmptyOrMissing;
        same->ranges = intersect_ranges(same->ranges, find_ranges(&database, wanted, kind, zone));
    }
    return filters;
}

}  // namespace read_model
