// SPDX-License-Identifier: Apache-2.0
// Turns the formula of a cell into one over columns, in the notation of formula.hpp.
#pragma once
#include <optional>
#include <set>
#include <span>
#include <string>

#include "design/proposal.hpp"
#include "sheets/sheet.hpp"

namespace design {

struct TranslatedFormula {
    std::string text;  // with the names of members and collections
    std::set<ColumnPlace> inputs;
};

/// Replaces the cells of the same row, and VLOOKUP, SUMIF and its relatives along a reference.
/// Returns nothing if the formula reads any other cell, or none.  It does not check the rest.
std::optional<TranslatedFormula> translate_cell_formula(const sheets::CellFormula& cell,
                                                        ColumnPlace place,
                                                        std::span<const SheetSurvey> surveys,
                                                        std::span<const ProposedSheet> proposed);

}  // namespace design
