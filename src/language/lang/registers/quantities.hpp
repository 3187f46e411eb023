// SPDX-License-Identifier: Apache-2.0
// The types of calculations with dates, times and decimals.  The machine holds them as words, so
// each function rewrites a checked expression into calculations with integers.
#pragma once
#include <expected>

#include "contract/ports.hpp"
#include "lang/syntax.hpp"

namespace lang {

/// Gives an expression the type if that loses nothing: an int or a decimal gets more decimals, and
/// a literal string becomes a date, a time or a decimal.  It does the same within literal objects
/// and lists.
void convert(Expr& expr, const Type& type);

/// Requires: an operand is a date, a time or a decimal.
std::expected<Type, Diagnostic> check_quantity_operator(Expr& binary);
/// Checks `round(x, decimals)`.
std::expected<Type, Diagnostic> check_round(Expr& call);
/// Replaces the name `today` by its calculation.
Type rewrite_today(Expr& name, UtcOffset offset);

/// Replaces an expression by the result of a port for it and this number.
void apply_to_word(Expr& expr, contract::Port port, std::int64_t number, Type result);
/// Returns an expression that writes its operands to a port.
Expr make_port_call(contract::Port port, std::vector<Expr> operands, Type result);

}  // namespace lang
