// SPDX-License-Identifier: Apache-2.0
// The formulas with which a button fills columns.  A button is a record, which no compiler has
// checked, and its register can have changed since.  So each request checks them again.
#pragma once
#include <expected>
#include <string>
#include <vector>

#include "design/formulas/scope.hpp"
#include "registers/register.hpp"
#include "tables/remark.hpp"

namespace design {

struct ButtonFormula {
    std::string text;        // as a user writes it, or as a button stores it; empty for no value
    bool is_stored = false;  // it has the names of the source, which can be former ones
    registers::TableColumn filled = {};
};

struct CheckedFormula {
    std::string source;  // with the present names
    std::string text;    // with the present labels
    bool is_private = false;
    std::string column = {};  // its name in ButtonFormulas::plan; empty if it gives no value
    registers::TableColumn filled = {};  // with its present name
};

/// The formulas of one button, as further derived columns of its table.
class ButtonFormulas {
  public:
    /// `contract` must outlive the object.  Requires: it declares the table.
    ButtonFormulas(const registers::Register& contract, std::string table,
                   const std::string& language);

    /// The error is a refusal for the author of the button.
    std::expected<CheckedFormula, tables::Remark> add(const ButtonFormula& formula);
    [[nodiscard]] registers::DerivedColumns plan() const;

  private:
    [[nodiscard]] const registers::Column& find_filled(const registers::TableColumn& name) const;
    [[nodiscard]] lang::Term read_term(const ButtonFormula& formula,
                                       const registers::Column& filled) const;
    CheckedFormula add_or_throw(const ButtonFormula& formula);

    const registers::Register& contract_;
    std::string table_;
    FormulaScope scope_;
    std::vector<lang::FormulaColumn> added_;
};

}  // namespace design
