// SPDX-License-Identifier: Apache-2.0
// Finds the records that meet the conditions of a query.
#pragma once
#include <algorithm>
#include <functional>
#include "api/records/queries.hpp"
#include "read_model/filters.hpp"
#include "read_model/private_index.hpp"
#include "read_model/record_index.hpp"
#include "read_model/terms.hpp"

namespace read_model {

/// A query has needed sort keys that the file does not have yet.
struct SortKeysMissing {
    std::int64_t collection = 0;
    std::string member;
    auto operator<=>(const SortKeysMissing&) const = default;
};

/// A collection in one snapshot of the file.
struct Collection {
    Database& database;
    std::int64_t id = 0;
    const PrivateCollection* private_terms = nullptr;  // null unless the caller may read them
    bool reads_common = true;                          // see api::RecordQuery
    bool reads_own = false;
    std::function<bool(const ledger::ValueId&)> may_read = {};
    Members members = read_members(database, id);
    registers::CollectionDescription description = read_description(database, id);

    /// Returns the terms as the caller may see them.  If the caller may not read one of its values,
    /// the record behaves like one without any.
    [[nodiscard]] const PrivateTerms& visible(const PrivateTerms& terms) const {
        static const PrivateTerms kNone;
        const auto is_hidden = [this](const ledger::ValueId& value) {
            return !may_read || !may_read(value);
        };
        return (terms.has_common && !reads_common) || (terms.has_own && !reads_own) ||
                       std::ranges::any_of(terms.moved, is_hidden)
                   ? kNone
                   : terms;
    }
    [[nodiscard]] std::int64_t first_record() const;
    [[nodiscard]] std::int64_t count_records() const;
    /// Whether sorting or filtering by this member needs `private_terms`.
    [[nodiscard]] bool is_private(const std::string& member) const;
    /// Returns the member that `sort` names.  `key` is the key, unless records have such a member.
    [[nodiscard]] std::string resolve_sort(const std::string& sort) const;
    /// Returns the id of an existing member, or of its items.  Throws SortKeysMissing.
    [[nodiscard]] std::int64_t sorted_member(const std::string& member) const;
    /// Returns the current form of a record that exists.
    [[nodiscard]] base::Json read_record(std::int64_t record) const;
    [[nodiscard]] std::int64_t count_outdated() const;
    /// Returns how many sort keys pass, if the file has them.  Throws SortKeysMissing.
    [[nodiscard]] std::optional<std::int64_t> count(const Filter& filter) const;
};

/// Reading and testing one record takes about as long as reading this many sort keys.
inline constexpr std::int64_t kSortKeysPerRecord = 30;

/// Numbers of records in ascending order.
using RecordIds = std::vector<std::int64_t>;

/// Says why the file has no sort keys for this member, although records may have it.
std::optional<std::string> refuse_unindexed(const Collection& collection,
                                            const std::string& member);
/// Says why the query cannot have its filters, or cannot be sorted or grouped by `order`.
std::optional<std::string> refuse_members(const Collection& collection,
                                          const api::RecordQuery& query,
                                          const std::vector<Filter>& filters,
                                          const std::string& order);
/// Returns one of these members, or of those of the filters, that no record has, or an empty text.
std::string find_unknown_member(const Collection& collection, const std::vector<Filter>& filters,
                                std::vector<std::string> members);

/// Applies `keys`, `only_outdated`, the filters and `search`.  Returns nullopt, which means all
/// records, if the query has none of them.  Requires: `refuse_members` has no objection.
std::optional<RecordIds> select_records(const Collection& collection, const api::RecordQuery& query,
                                        const std::vector<Filter>& filters);

}  // namespace read_model
