// SPDX-License-Identifier: Apache-2.0
// The formulas of workbooks that a contract can compute too.
#pragma once
#include <cstddef>
#include <optional>
#include <span>
#include <string>

#include "design/formula.hpp"
#include "sheets/sheet.hpp"

namespace design {

/// Reads cells of the same row, numbers, `+ - * /`, ROUND and EDATE, also inside `IF(A2="","",…)`.
/// Returns nothing for any other formula.  `headers` has a text for each column.
std::optional<Formula> parse_cell_formula(const sheets::CellFormula& cell,
                                          std::span<const std::string> headers);

/// Whether the formula gives what the row has stored in this column.  A blank input gives a blank.
bool gives_result(const Formula& formula, sheets::Row row, std::size_t column);

}  // namespace design
