// SPDX-License-Identifier: Apache-2.0
// Chooses the type of a formula's column, and whether it is stored or derived.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "design/edit.hpp"
#include "design/formulas/scope.hpp"

namespace design {

/// Does what `design_formula` describes.  A column of the scope with the same name gives way.
/// Throws tables::ImportError.
Member make_computed_member(std::string_view formula, const Member& column, FormulaScope scope,
                            const std::string& collection, std::optional<std::size_t> decimals);

/// The same for the two operands that the API has taken since release 0.4.0.  The result is always
/// stored, and a decimal gets `column.decimals`.
Member make_calculated_member(const Calculation& calculation, const Member& column,
                              FormulaScope scope, const std::string& collection);

/// Whether a checked term means the same as a stored formula, apart from empty inputs and the
/// rounding of quotients.
bool is_storable(const lang::Term& term, const lang::FormulaTables& all);

}  // namespace design
