// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/computed_member.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "contract/formats.hpp"
#include "design/formulas/blank_guards.hpp"
#include "design/formulas/notation.hpp"
#include "lang/derived/parse_term.hpp"
#include "lang/registers/parse_register.hpp"

namespace design {

using lang::FormulaMistake;
using lang::Operation;
using lang::Term;
using lang::TermType;

namespace {

[[noreturn]] void refuse_mistake(const FormulaMistake& mistake, const FormulaScope& scope) {
    switch (mistake.kind) {
        case FormulaMistake::Kind::operands:
            refuse_formula("formula_values",
                           "The values around or inside “{}” do not suit it. Check how many there "
                           "are, and that numbers, dates and texts are not mixed up.",
                           name_operation(mistake.operation, scope));
        case FormulaMistake::Kind::digits:
            refuse_formula("formula_digits", "Round to a fixed number of decimals from -9 to 9.");
        case FormulaMistake::Kind::name:
        case FormulaMistake::Kind::result:
            refuse_formula("formula_result",
                           "A formula must give a number, a date, a text, or yes or no.");
        case FormulaMistake::Kind::too_long:
            refuse_formula("formula_long",
                           "The formula is too long. Move a part of it to another column.");
        case FormulaMistake::Kind::cycle:
            refuse_formula("formula_circle", "The formula needs its own result, or a chain of more "
                                             "than 16 formulas.");
    }
    std::unreachable();
}

/// Puts the formula into the scope, and returns it with its types.  Throws FormulaMistake.
Term check_as_column(Term term, const std::string& name, FormulaScope& scope,
                     const std::string& collection) {
    auto& columns = scope.tables.at(collection);
    std::erase_if(columns, [&](const auto& one) { return one.name == name; });
    columns.push_back({.name = name, .formula = std::move(term)});
    // The compiler reports another formula that the new type does not suit.
    if (const auto mistakes = lang::check_formulas(scope.tables); columns.back().level == 0)
        throw FormulaMistake{mistakes.front()};
    return *columns.back().formula;
}

/// A registered formula keeps its meaning if the user saves it again, as with other decimals.
Term read_column_formula(std::string_view formula, const std::string& name,
                         const FormulaScope& scope, const std::string& collection) {
    const auto typed = read_notation(formula, scope, collection);
    auto checked_scope = scope;
    const auto shown =
        write_notation(check_as_column(typed, name, checked_scope, collection), scope);
    const auto* old = find_column(scope.tables, collection, name);
    const bool is_unchanged = old != nullptr && old->formula && old->level > 0 &&
                              write_notation(*old->formula, scope) == shown;
    return is_unchanged ? typed : add_blank_guards(typed, scope);
}

bool is_storable_step(const Term& term, const lang::FormulaTables& all) {
    const bool is_date = term.type.is(TermType::Kind::date);
    const bool has_fraction =
        std::ranges::any_of(term.parts, [](const Term& part) { return part.type.decimals > 0; });
    if (is_date ? has_fraction : !term.type.is(TermType::Kind::number)) return false;
    if (term.type.decimals >= contract::kDecimalDigitsMax) return false;
    if (term.operation == Operation::column) {
        const auto& input = *find_column(all, term.collection, term.text);
        return !input.is_private && !input.formula && input.name != lang::kRevisionMember;
    }
    if (term.operation == Operation::round) return term.parts[1].number >= 0;
    if (term.operation == Operation::divide) return has_fraction;
    constexpr std::array kOthers{Operation::literal,  Operation::add,    Operation::subtract,
                                 Operation::multiply, Operation::negate, Operation::add_months};
    return std::ranges::contains(kOthers, term.operation);
}

/// A contract rounds each quotient, refuses a record that divides by zero, and has no result for an
/// empty number.  Many decimals would leave it too few digits.
bool is_exact_if_stored(const Term& formula, const lang::FormulaTables& all) {
    constexpr int kStoredDecimalsMax = 6;
    bool is_exact = true;
    lang::walk_term(formula, [&](const Term& term) {
        if (term.operation == Operation::divide || term.type.decimals > kStoredDecimalsMax ||
            (term.operation == Operation::column && term.type.is(TermType::Kind::number) &&
             find_column(all, term.collection, term.text)->is_optional))
            is_exact = false;
    });
    return is_exact;
}

Member describe_computed(const Member& column, const Term& term, TermType type) {
    return {.name = column.name,
            .label = column.label,
            .kind = Kind::computed,
            .decimals = static_cast<std::size_t>(type.decimals),
            .is_optional = true,
            .formula = lang::write_term(term),
            .result = to_member_kind(type)};
}

}  // namespace

bool is_storable(const Term& term, const lang::FormulaTables& all) {
    bool has_input = false;
    bool fits = true;
    lang::walk_term(term, [&](const Term& step) {
        has_input = has_input || step.operation == Operation::column;
        fits = fits && is_storable_step(step, all);
    });
    return has_input && fits;
}

Member make_computed_member(std::string_view formula, const Member& column, FormulaScope scope,
                            const std::string& collection, std::optional<std::size_t> decimals) {
    try {
        const auto term =
            check_as_column(read_column_formula(formula, column.name, scope, collection),
                            column.name, scope, collection);
        const auto& checked = *find_column(scope.tables, collection, column.name);
        auto type = checked.type;
        if (decimals && type.is(TermType::Kind::number))
            type.decimals =
                static_cast<int>(std::min<std::size_t>(*decimals, contract::kDeclaredDecimalsMax));
        auto member = describe_computed(column, term, type);
        member.is_private = checked.is_private;
        member.declares_result = type != checked.type;
        // Other formulas need the value before it is rounded.
        member.is_derived = column.is_private || type.decimals < term.type.decimals ||
                            !is_storable(term, scope.tables) ||
                            !is_exact_if_stored(term, scope.tables);
        return member;
    } catch (const FormulaMistake& mistake) {
        refuse_mistake(mistake, scope);
    }
}

}  // namespace design
