// SPDX-License-Identifier: Apache-2.0
// Finds the records that meet the conditions of a query.
#pragma once
#include <algorithm>
#include <functional>
#include <memory>
#include <set>

#include "api/records/queries.hpp"
#include "read_model/filters.hpp"
#include "read_model/private_index.hpp"
#include "read_model/record_index.hpp"
#include "read_model/terms.hpp"
#include "text/search.hpp"

namespace read_model {

/// A query has needed sort keys that the file does not have yet.
struct SortKeysMissing {
    std::int64_t collection = 0;
    std::set<std::string> members;
    auto operator<=>(const SortKeysMissing&) const = default;
};

/// Numbers of records in ascending order.
using RecordIds = std::vector<std::int64_t>;

RecordIds unite(const RecordIds& a, const RecordIds& b);
/// nullopt means all records.
RecordIds intersect(const std::optional<RecordIds>& selected, RecordIds ids);

class DerivedCells;
class LinkConditions;
class RowRules;

/// A collection in one snapshot of the file.
struct Collection {
    Database& database;
    std::int64_t id = 0;
    const PrivateCollection* private_terms = nullptr;  // null unless the caller may read them
    bool reads_common = true;                          // see api::RecordQuery
    bool reads_own = false;
    std::function<bool(const ledger::ValueId&)> may_read = {};
    Members members = read_members(database, id);
    registers::SharedTable description = read_description(database, id);
    DerivedCells* derived = nullptr;  // if it is set, `description` includes these columns
    LinkConditions* links = nullptr;  // null unless the query has conditions on other records
    /// Each returns further matches of a search.
    std::vector<std::function<RecordIds(const text::SearchTerm&, bool is_whole)>> searches = {};
    /// Returns further records that a search may have missed.  It can be empty.
    std::function<RecordIds()> list_unsearched_links = {};
    mutable api::UndecidedCount undecided = {};  // of the last selection
    std::shared_ptr<RowRules> rules = {};        // null unless the caller reads by `read` rights
    struct MissingCells {
        RecordIds all;
        RecordIds erased;
    };
    mutable std::map<std::string, MissingCells> known_missing = {};  // of `list_missing`

    /// Returns the terms of a record if the caller may use their sort keys of this member, and
    /// otherwise those of a record without any values.
    [[nodiscard]] const PrivateTerms& visible(std::int64_t record, const PrivateTerms& terms,
                                              const std::string& member) const;
    /// Returns `rules` if they leave records out of this query, and otherwise null.
    [[nodiscard]] RowRules* find_row_rules(const api::RecordQuery& query) const;
    [[nodiscard]] std::int64_t first_record() const;
    [[nodiscard]] std::int64_t count_records() const;
    [[nodiscard]] RecordIds list_records() const;
    /// The record can be a deleted one.
    [[nodiscard]] std::optional<std::int64_t> find_record(const std::string& key) const;
    [[nodiscard]] std::string read_key(std::int64_t record) const;
    /// Returns the records that have a public sort key in the ranges.  Throws SortKeysMissing.
    [[nodiscard]] RecordIds list_in_ranges(const SortKeyFilter& filter) const;
    /// Returns the records in which this column is erased or not converted.
    [[nodiscard]] const MissingCells& list_missing(const std::string& member) const;
    [[nodiscard]] bool is_derived(const std::string& member) const;
    /// Whether sorting or filtering by this member needs `private_terms`.
    [[nodiscard]] bool is_private(const std::string& member) const;
    /// Returns the member that `sort` names.  `key` is the key, unless records have such a member.
    [[nodiscard]] std::string resolve_sort(const std::string& sort) const;
    /// Throws SortKeysMissing for all of them, so that one pass over the records makes their keys.
    void require_sort_keys(const std::set<std::string>& names) const;
    /// Returns the id of an existing member, or of its items.  Throws SortKeysMissing.
    [[nodiscard]] std::int64_t sorted_member(const std::string& member) const;
    /// Returns the current form of a record that exists.
    [[nodiscard]] base::Json read_record(std::int64_t record) const;
    [[nodiscard]] std::int64_t count_outdated() const;
    [[nodiscard]] RecordIds list_outdated() const;
    /// Returns how many sort keys pass, if that is the whole result.  Throws SortKeysMissing.
    [[nodiscard]] std::optional<std::int64_t> count(const SortKeyFilter& filter) const;
};

/// Reading and testing one record takes about as long as reading this many sort keys.
inline constexpr std::int64_t kSortKeysPerRecord = 30;

/// Says why the file has no sort keys for this member, although records may have it.
std::optional<api::QueryRefusal> refuse_unindexed(const Collection& collection,
                                                  const std::string& member);
/// Says why the query cannot have its filters, or cannot be sorted or grouped by `order`.
std::optional<api::QueryRefusal> refuse_members(const Collection& collection,
                                                const api::RecordQuery& query,
                                                const std::vector<SortKeyFilter>& filters,
                                                const std::string& order);
/// Returns one of these members, or of those of the filters, that no record has, or an empty text.
std::string find_unknown_member(const Collection& collection,
                                const std::vector<SortKeyFilter>& filters,
                                std::vector<std::string> members);

/// Returns those of the selected records, or of all, that have the term in their own words.
RecordIds find_term(const Collection& collection, const std::optional<RecordIds>& selected,
                    const text::SearchTerm& term, bool is_whole);
/// Returns those of the selected records, or of all, in which a search cannot see the value of one
/// of these members.  Without members, all count.  If the caller may read no private value of the
/// collection, that is each record.
RecordIds list_unsearched(const Collection& collection, const std::optional<RecordIds>& selected,
                          std::vector<std::string> members = {});
/// Requires: each of the folded words is between spaces.
bool has_term(std::string_view words, const text::SearchTerm& term, bool is_whole);

/// Applies the filters of stored columns and `rules`, the narrowest first.  nullopt means all
/// records.  A record about which a filter cannot decide does not pass.
std::optional<RecordIds> apply_filters(const Collection& collection,
                                       std::optional<RecordIds> selected,
                                       const std::vector<SortKeyFilter>& filters,
                                       RowRules* rules = nullptr);

/// Applies `keys`, `only_outdated`, the caller's rules, the filters, `links` and `search`.  Returns
/// nullopt, which means all records, if the query has none of them.  Sets `undecided`.  A record
/// that the search may have missed only counts there, also with `with_undecided`.  Requires:
/// `refuse_members` has no objection.
std::optional<RecordIds> select_records(const Collection& collection, const api::RecordQuery& query,
                                        const std::vector<SortKeyFilter>& filters);

}  // namespace read_model
