// SPDX-License-Identifier: Apache-2.0
// Chooses the type of a formula's column, and whether it is stored or derived.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "design/formulas/scope.hpp"
#include "design/member.hpp"

namespace design {

/// Does what `design_formula` describes.  A column of the scope with the same name gives way.
/// Throws tables::ImportError.
Member make_computed_member(std::string_view formula, const Member& column, FormulaScope scope,
                            const std::string& collection, std::optional<std::size_t> decimals);

/// Whether a checked term means the same as a stored formula, apart from empty inputs and the
/// rounding of quotients.
bool is_storable(const lang::Term& term, const lang::FormulaTables& all);

}  // namespace design
