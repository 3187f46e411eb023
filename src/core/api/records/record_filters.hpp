// SPDX-License-Identifier: Apache-2.0
// The conditions of a list of records: its parameters, and the views of contracts.
#pragma once
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "api/records/list_parameters.hpp"
#include "api/records/queries.hpp"
#include "registers/table.hpp"

namespace api {

std::vector<RecordQuery::Filter> take_filters(ListParameters& parameters);
/// Returns the items of an `in` as texts, and otherwise the one value.  Returns nullopt unless an
/// `in` has a list of texts, numbers and Booleans.
std::optional<std::vector<std::string>> list_filter_values(const RecordQuery::Filter& filter);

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

struct Conditions {
    std::vector<RecordQuery::Filter> filters = {};
    RecordQuery::Links links = {};
};

/// Reads the `where` of a view or a right.  Returns nullopt if a condition is invalid, or if there
/// are more than 64.
std::optional<Conditions> read_conditions(const base::Json::Array& where,
                                          const ConditionValues& values);

/// Returns a value as a filter has it.
std::string write_filter_value(const base::Json& value);

/// A `view` in the description of a contract.
class ContractView {
  public:
    /// `contracts` are the records of all contracts.  The error names similar views.
    static std::expected<ContractView, std::string> find(const base::Json::Array& contracts,
                                                         const std::string& collection,
                                                         const std::string& name);
    /// MEMBER, -MEMBER or an empty text.
    [[nodiscard]] std::string sort() const;
    /// The members that it shows.  None means all.
    [[nodiscard]] std::vector<std::string> columns() const;
    /// An empty text, or one for Grouping::parse.
    [[nodiscard]] std::string group() const;
    /// The members of its conditions.
    [[nodiscard]] std::vector<std::string> list_tested() const;
    /// Whether it compares with `caller` or `organisation`.
    [[nodiscard]] bool needs_caller() const;
    [[nodiscard]] std::expected<Conditions, std::string> conditions(
        const ConditionValues& values) const;

  private:
    explicit ContractView(base::Json view) : view_{std::move(view)} {}
    base::Json view_;
};

}  // namespace api
