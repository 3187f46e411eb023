// SPDX-License-Identifier: Apache-2.0
// Compiles the conditions of a query to ranges of sort keys.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "api/records/queries.hpp"
#include "read_model/sqlite.hpp"
#include "read_model/terms.hpp"
#include "registers/cell.hpp"
#include "text/time_zones.hpp"

namespace read_model {

/// What the conditions on one column are compiled to.  A record passes if one of its sort keys is
/// in a range.
struct SortKeyFilter {
    std::string member;  // of the record itself, also if the filter names a nested one
    std::string index;   // the name of the row of `members` that has the sort keys
    SortKeyRanges ranges;
    bool needs_only_digest = false;  // of a private value
    bool accepts_missing = false;    // see registers::kEmptyOrMissing
    /// If it is set, it must accept the key too.  Only `apply_filters` takes such a filter.
    std::function<bool(std::string_view sort_key)> narrows = {};

    /// Lets it accept these keys too.
    void widen(const SortKeyRanges& more);
    [[nodiscard]] bool accepts(std::string_view sort_key) const;
    /// Returns false if it reads only a public part, which no erasure changes.
    [[nodiscard]] bool needs_whole_cell(const registers::Table& description) const {
        return !is_items(index) || description.type_of(member).is_private;
    }
    /// Requires: the record is in its current form.
    [[nodiscard]] bool passes(const base::Json& record, const registers::Table& description) const;
};

/// The result of a filter for one record.  `erased` is undecided too, but only for erased cells, so
/// no other reader could decide it either.
enum class Verdict : std::uint8_t { fails, undecided, erased, passes };
/// Returns the verdict of two filters together.
inline Verdict combine(Verdict a, Verdict b) {
    for (const auto stronger : {Verdict::fails, Verdict::undecided, Verdict::erased})
        if (a == stronger || b == stronger) return stronger;
    return Verdict::passes;
}
inline bool is_undecided(Verdict one) { return one != Verdict::fails && one != Verdict::passes; }
inline Verdict to_verdict(bool passes) { return passes ? Verdict::passes : Verdict::fails; }
inline Verdict to_verdict(registers::Cause cause) {
    return registers::count_expiry_as_erasure(cause) == registers::Cause::erased
               ? Verdict::erased
               : Verdict::undecided;
}
/// Returns the verdict about a cell whose value is missing.
inline Verdict test_missing(const SortKeyFilter& filter, registers::Cause cause) {
    return filter.accepts_missing ? Verdict::passes : to_verdict(cause);
}

/// Returns the name of the row of `members` whose sort keys are the keys at this path.
std::string name_reference_index(const registers::Table& description, const std::string& path);

/// Returns the zone of the days and times that a query has without an offset.
text::TimeZone find_query_zone(const api::RecordQuery& query);

/// Returns a filter that accepts all forms of a text, and so depends on no record.
SortKeyFilter make_plain_filter(const registers::Condition& wanted,
                                const registers::ValueType* kind);

/// Joins the filters of one member, such as the two ends of a range.  A filter accepts all forms of
/// a text, unless they are the keys of different records.
std::vector<SortKeyFilter> make_filters(Database& database, const api::RecordQuery& query,
                                        const registers::Table& description);

}  // namespace read_model
