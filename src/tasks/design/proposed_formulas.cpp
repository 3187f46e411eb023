// SPDX-License-Identifier: Apache-2.0
#include "design/proposed_formulas.hpp"

#include <fmt/format.h>

#include <cstddef>
#include <optional>
#include <string>
#include <utility>

namespace design {

namespace {

class FormulaProposer {
  public:
    FormulaProposer(const SheetSurvey& survey, const Choices& choices,
                    std::vector<ProposedColumn>& columns)
        : survey_{survey}, choices_{choices}, columns_{columns}, is_open_(columns.size()) {
        for (const auto& column : columns) typed_.push_back(column.member);
    }

    /// A formula can read the result of another one, which is decided first.
    void decide(std::size_t index) {
        const auto& formula = survey_.columns[index].formula;
        auto& column = columns_[index];
        if (!formula || column.formula || column.is_left_out) return;
        is_open_[index] = true;
        column.formula = make_computed(index, *formula);
        column.formula->params.set("formula", formula->text);
        column.formula->params.set("label", column.member.label);
        column.formula->column = index;
        is_open_[index] = false;
    }

  private:
    tables::Remark make_computed(std::size_t index, const ColumnFormula& formula) {
        const auto keep_values = [&](const char* code, const std::string& why) {
            return tables::Remark{code, fmt::format("The formula ={} becomes values, because {}.",
                                                    formula.text, why)};
        };
        auto too_hard = keep_values("formula_hard", "a register cannot compute it");
        if (!formula.simple) return too_hard;
        std::vector<std::string> hidden;
        for (const auto input : list_inputs(*formula.simple)) {
            if (is_open_[input]) return too_hard;
            decide(input);
            const auto& other = columns_[input];
            if (other.member.is_private || other.is_left_out) hidden.push_back(other.member.label);
        }
        const auto written = write_formula(*formula.simple, typed_);
        if (!written) return too_hard;
        if (formula.other_row != 0) {
            auto remark = keep_values("formula_differs",
                                      fmt::format("row {} has another result", formula.other_row));
            remark.params.set("row", formula.other_row);
            return remark;
        }
        if (!choices_.has_protocol_3)
            return keep_values("formula_protocol", "computing it needs protocol version 3");
        if (!hidden.empty()) {
            const auto inputs = fmt::format("{}", fmt::join(hidden, ", "));
            auto remark = keep_values("formula_private", "these inputs are not public: " + inputs);
            remark.params.set("inputs", inputs);
            return remark;
        }
        auto& column = columns_[index];
        const PossibleType type{Kind::computed};
        const auto chosen = choices_.of(survey_.name).of(index);
        if (!column.member.is_key) column.types.push_back(type);
        if (column.member.is_key || chosen.is_public == false ||
            (!chosen.type.empty() && chosen.type != type.name()))
            return keep_values("formula_declined",
                               "the column is a key, is private, or has a type");
        column = {.member = {.name = column.member.name,
                             .label = column.member.label,
                             .kind = Kind::computed,
                             .is_optional = true,
                             .formula = written->source},
                  .types = column.types,
                  .type = type};
        typed_[index].kind = written->kind;
        typed_[index].decimals = written->decimals;
        return {"formula_computed",
                fmt::format("The register computes ={} at each change.", formula.text)};
    }

    const SheetSurvey& survey_;
    const Choices& choices_;
    std::vector<ProposedColumn>& columns_;
    std::vector<Member> typed_;  // a computed one has the type of its result
    std::vector<bool> is_open_;  // its inputs are being decided
};

}  // namespace

void propose_formulas(const SheetSurvey& survey, const Choices& choices,
                      std::vector<ProposedColumn>& columns) {
    FormulaProposer proposer{survey, choices, columns};
    for (std::size_t index = 0; index < columns.size(); ++index) proposer.decide(index);
}

}  // namespace design
