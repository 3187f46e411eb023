// SPDX-License-Identifier: Apache-2.0
// The language counts an empty number as 0, and an empty reference is no error in it.  Registered
// sources rely on both.  A spreadsheet differs in two places, so a new formula tests for blanks
// there:
//
//     COUNT(Readings WHERE Units < 50)  count(readings by meter where exists(units) && units < 50)
//     IFERROR(Tariff.Fee, 25)           if(!exists(tariff), 25, tariff.fee)
#pragma once
#include "design/formulas/scope.hpp"

namespace design {

/// Adds no test that the term has already.  A required column gets one too, because it can become
/// optional.  Throws lang::FormulaMistake.  Requires: `check_formulas` accepts the term.
lang::Term add_blank_guards(const lang::Term& term, const FormulaScope& scope);

}  // namespace design
