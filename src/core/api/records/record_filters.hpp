// SPDX-License-Identifier: Apache-2.0
// The conditions of a list of records: its parameters, and the views of contracts.
#pragma once
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "api/records/list_parameters.hpp"
#include "api/records/queries.hpp"
#include "registers/register.hpp"

namespace api {

registers::Conditions take_filters(ListParameters& parameters);
/// Returns the items of an `in` as texts, and otherwise the one value.  Returns nullopt unless an
/// `in` has a list of texts, numbers and Booleans.
std::optional<std::vector<std::string>> list_filter_values(const registers::Condition& filter);

/// Says why a filter or the order does not fit the collection.  `where` and `sort` are checked only
/// for a declared collection, because the records of others can have any member and type.
std::optional<std::string> find_query_mistake(const RecordQuery& query,
                                              const registers::Table& description);

/// Says why no record of a declared collection has this member.
std::optional<std::string> find_member_mistake(const std::string& collection,
                                               const std::string& member,
                                               const registers::Table& description);

/// What the variables of a condition mean.  One that has no value makes its condition invalid.
struct ConditionValues {
    std::int64_t today = 0;
    std::optional<ledger::Wallet> caller = {};
    std::optional<base::Time> now = {};
};

/// Returns the `where` of a view or a right with values in place of its variables.  In a search, an
/// `eq` with the caller becomes `refers`, because an index finds these records.  Returns nullopt if
/// a condition is invalid, or if there are more than 64.
std::optional<registers::Conditions> bind_conditions(const registers::Conditions& where,
                                                     const ConditionValues& values);
/// Does the same for a view.  The error is for the person who asks.
std::expected<registers::Conditions, std::string> bind_view(const registers::View& view,
                                                            const ConditionValues& values);
/// Whether a condition of a view or a right needs other records: a search, a wallet, or a path
/// such as `course.teacher`.
bool is_link(const registers::Condition& condition);

/// Finds a view of a contract that is not retired.  The error names similar views.
std::expected<const registers::View*, std::string> find_view(const registers::Registers& contracts,
                                                             const std::string& collection,
                                                             const std::string& name);

}  // namespace api
