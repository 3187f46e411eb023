// SPDX-License-Identifier: Apache-2.0
// Parses the formula of a derived column (docs/CONTRACTS.md, "Derived columns").
#pragma once
#include <optional>
#include <string_view>

#include "lang/derived/term.hpp"

namespace lang {

class Cursor;
struct Expr;

/// Reports a mistake as the methods of the cursor do.
Term parse_term(Cursor& cursor);
/// Accepts any text, and returns nothing unless all of it is one formula.
std::optional<Term> parse_term(std::string_view formula);
/// Returns nothing unless the expression is a number, a date, a string, `true` or `false`.
std::optional<Term> read_literal_term(const Expr& literal);

}  // namespace lang
