// SPDX-License-Identifier: Apache-2.0
// Compares what a register would compute with the results that a workbook has stored.
#pragma once
#include <set>
#include <span>
#include <string>

#include "design/formulas/cell_formulas.hpp"
#include "registers/derived/evaluator.hpp"

namespace design {

struct ResultDifferences {
    std::set<int> rows = {};  // their numbers
    int typed_row = 0;        // of the first one whose cell has a value in place of a formula
    bool is_rounded = false;  // a cell has more decimals than its column
    double total = 0;         // by how much the rounding changes the sum of the column
    double change = 0;        // what the results in `rows` add to that sum
};

/// Returns the value of a cell, and a percentage as the member of its column keeps it.
std::string read_cell_value(const ColumnSurvey& column, const sheets::Cell& cell);

/// The results of a formula with TODAY() are of an unknown day, so only typed values differ from
/// it.  Requires: the surveys have the cells of all inputs.
ResultDifferences compare_results(const registers::DerivedColumns& prepared,
                                  const registers::DerivedColumn& formula, ColumnPlace place,
                                  std::span<const SheetSurvey> surveys,
                                  std::span<const ProposedSheet> proposed);

}  // namespace design
