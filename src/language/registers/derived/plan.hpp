// SPDX-License-Identifier: Apache-2.0
// What DerivedColumns prepares for the evaluator.
#pragma once
#include <cstddef>
#include <optional>
#include <vector>

#include "registers/derived/evaluator.hpp"

namespace registers {

struct DerivedPlan {
    /// A stored or derived column.  Term::slot is its index.  The derived ones come first, in the
    /// order of `columns`.
    struct Slot {
        lang::TermType type;
        std::optional<lang::Term> formula = {};
        std::size_t input = 0;
        std::optional<std::size_t> replaced_input = {};
    };
    std::vector<Slot> slots;
    std::vector<DerivedColumn> columns;
    std::vector<DerivedInput> inputs;
    lang::UtcOffset offset;
};

/// Returns the columns of the declared tables, with formulas that are not checked yet.
lang::FormulaTables list_formula_tables(const std::vector<Table>& tables);
/// Returns the type that values of this type have in a formula.
lang::TermType to_term_type(const ColumnType& type);

}  // namespace registers
