// SPDX-License-Identifier: Apache-2.0
// Compares literals with types, including their limits.  The expressions need not be checked.
#pragma once
#include <optional>

#include "base/json.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Finds the first literal in the expression that cannot be a value of its part of the type.  With
/// `is_whole`, an object must have all required members and no others.  A private value is written
/// as its plain value.
std::optional<Diagnostic> find_misfit(const Expr& expr, const Type& type, bool is_whole);

/// Returns the value as a record stores it, or nullopt if the expression has more than literals and
/// constants.  Requires: it has no misfit.
std::optional<base::Json> read_typed_literal(const Expr& expr, const Type& type, const File& file);

/// Returns the value of the constant that the expression names, or else the expression.
const Expr& resolve_constant(const Expr& expr, const File& file);

/// Returns the number of digits after the point of a literal.
int count_decimals(const Expr& literal);

/// Returns a number in units of the last of these decimals, or nullopt if it does not fit them.
std::optional<std::int64_t> read_decimal_units(const Expr& literal, int decimals);
bool has_decimal_range(const Type& type);
/// Returns the condition that the expression `value` is in the range of this decimal type.
std::string write_decimal_range_test(const std::string& value, const Type& type);
/// Says what the limits of a type require, such as "must be from 0 to 5".
std::string describe_limits(const Type& type);

}  // namespace lang
