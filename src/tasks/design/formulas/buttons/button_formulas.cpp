// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/buttons/button_formulas.hpp"

#include <utility>

#include "design/formulas/computed_member.hpp"
#include "design/formulas/notation.hpp"
#include "design/names.hpp"
#include "lang/derived/parse_term.hpp"
#include "registers/derived/plan.hpp"
#include "text/normal_form.hpp"

namespace design {

using lang::Operation;
using lang::Term;
using lang::TermType;

namespace {

/// No formula can use a column with this name.
std::string name_button_column(std::size_t place) { return '=' + std::to_string(place); }

void follow_renames(Term& term, const registers::Register& contract, const std::string& name) {
    const auto& table = contract.table(name);
    if (term.operation == Operation::column) term.text = table.lineage.find_column(term.text);
    auto inner = lang::describe_operation(term.operation).notation == lang::Notation::aggregate
                     ? term.text
                     : name;
    for (auto& part : term.parts) {
        follow_renames(part, contract, inner);
        if (term.operation == Operation::follow) inner = table.type_of(part.text).target;
    }
}

/// Replaces each text that the formula can give by the choice that it means.
void read_given_choices(Term& term, const FormulaScope& scope, const std::string& path) {
    if (term.operation == Operation::literal && !term.text.empty())
        term.text = scope.read_choice(path, term.text);
    if (term.operation != Operation::choose && term.operation != Operation::if_error) return;
    for (std::size_t i = term.operation == Operation::choose ? 1 : 0; i < term.parts.size(); ++i)
        read_given_choices(term.parts[i], scope, path);
}

[[noreturn]] void refuse_stale_formula() {
    refuse_formula("formula_stale", "The formula uses a column that was removed, or that has "
                                    "another type now. Write it again.");
}

}  // namespace

ButtonFormulas::ButtonFormulas(const registers::Register& contract, std::string table,
                               const std::string& language)
    : contract_{contract},
      table_{std::move(table)},
      scope_{FormulaScope::of_register(contract, language)} {}

const registers::Column& ButtonFormulas::find_filled(const registers::TableColumn& name) const {
    const auto& table = contract_.table(name.collection);
    const auto* column = table.find(table.lineage.find_column(name.name));
    if (column == nullptr || !table.is_declared ||
        (column->origin != registers::Origin::entered &&
         column->origin != registers::Origin::numbered) ||
        registers::to_term_type(column->type).is(TermType::Kind::other))
        refuse_formula("no_column", "The column {} was removed, or no formula can fill it.",
                       make_label(name.name));
    return *column;
}

Term ButtonFormulas::read_term(const ButtonFormula& formula,
                               const registers::Column& filled) const {
    auto term = lang::parse_term(
        formula.is_stored ? formula.text
                          : make_computed_member(formula.text, {.name = name_button_column(0)},
                                                 scope_, table_, {})
                                .formula);
    if (!term) refuse_stale_formula();
    follow_renames(*term, contract_, table_);
    if (!formula.is_stored && !filled.type.choices.empty())
        read_given_choices(*term, scope_, formula.filled.collection + '.' + filled.name);
    return std::move(*term);
}

CheckedFormula ButtonFormulas::add_or_throw(const ButtonFormula& formula) {
    const auto& filled = find_filled(formula.filled);
    const auto label = scope_.label_of(formula.filled.collection, filled.name);
    if (text::clean(formula.text).empty())
        return {.source = "", .text = "", .filled = {formula.filled.collection, filled.name}};
    auto all = scope_.tables;
    auto& column = all.at(table_).emplace_back(lang::FormulaColumn{
        .name = name_button_column(added_.size()), .formula = read_term(formula, filled)});
    lang::check_formulas(all);
    if (column.level == 0) refuse_stale_formula();
    const auto wanted = registers::to_term_type(filled.type);
    if (column.type.kind != wanted.kind)
        refuse_formula("formula_type", "The result of the formula does not have the type of {}.",
                       label);
    if (column.is_private && !filled.type.is_private)
        refuse_formula("private_input",
                       "The formula uses a private value, so it cannot fill the public column {}.",
                       label);
    column.type = wanted;
    added_.push_back(column);
    const auto& term = column.formula.value();
    return {lang::write_term(term),
            write_notation(term, scope_),
            column.is_private,
            column.name,
            {formula.filled.collection, filled.name}};
}

std::expected<CheckedFormula, tables::Remark> ButtonFormulas::add(
    const ButtonFormula& formula) try {
    return add_or_throw(formula);
} catch (const tables::ImportError& error) {
    return std::unexpected{error.remark()};
}

registers::DerivedColumns ButtonFormulas::plan() const {
    auto all = scope_.tables;
    all.at(table_).insert(all.at(table_).end(), added_.begin(), added_.end());
    return {std::move(all), contract_.utc_offset};
}

}  // namespace design
