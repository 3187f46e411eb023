// SPDX-License-Identifier: Apache-2.0
// The conditions of views, rights, certificates, lists and saved filters.  HTTP.md, Lists, defines
// the operators.  A record must meet all conditions of a list.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"

namespace registers {

enum class Operator : std::uint8_t {
    eq,
    ne,
    lt,
    le,
    gt,
    ge,
    in,
    empty,  // its value is true, false or kEmptyOrMissing
    refers,
    revoked,  // the column names a wallet that is revoked
    some,     // another table has a record that meets `where`
    none,     // it has no such record
    invalid,  // the description has an operator that this program does not know
};

/// With this value, `empty` also accepts each cell whose value is missing.
inline constexpr std::string_view kEmptyOrMissing = "or_missing";

enum class Variable : std::uint8_t { none, today, now, caller, organisation, invalid };

/// These use the name of the enumerator.  An unknown name gives `invalid`, and the name of
/// Variable::none is empty.
std::string_view name_operator(Operator op);
Operator parse_operator(std::string_view name);
std::string_view name_variable(Variable variable);
Variable parse_variable(std::string_view name);

/// Returns how the parameter of a list begins, such as `where` in `where.room=7`.
std::string_view name_list_parameter(Operator op);

/// Compares a column with `value`, with `variable`, or with the column `other`.
struct Condition {
    std::string column = {};  // it can be a path, such as `course.teacher`
    Operator op = Operator::eq;
    /// It is null if there is none.  A request has a text for each value, also for the list of
    /// `in`.
    base::Json value = {};
    Variable variable = Variable::none;
    std::optional<std::int64_t> days = {};  // after today
    std::string other = {};
    bool is_negated = false;  // only inside the `where` of a search
    // Only a search, whose operator is `some` or `none`, has the following.
    std::string table = {};
    std::string reference = {};  // unless it is empty, this column must name the listed record
    std::vector<Condition> where = {};

    [[nodiscard]] bool is_search() const { return op == Operator::some || op == Operator::none; }
    /// Whether the result depends on who asks.
    [[nodiscard]] bool needs_caller() const;
    /// Returns `value` as a request has it.
    [[nodiscard]] std::string write_value() const;
    /// Returns a comparison as a source has it, such as `due < today - 30 days`.
    [[nodiscard]] std::string write_source() const;

    bool operator==(const Condition&) const = default;
};
using Conditions = std::vector<Condition>;

/// Returns a text as it is, and any other value as JSON.
std::string write_compared_value(const base::Json& value);

}  // namespace registers
