// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/blank_guards.hpp"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "design/formulas/notation.hpp"

namespace design {

using lang::make_term;
using lang::Operation;
using lang::Term;
using lang::TermType;

namespace {

/// Conditions, as the language writes them.
using WrittenConditions = std::set<std::string>;
/// nullopt never holds.
using FailureCondition = std::optional<Term>;

Term make_blank_test(const Term& value) {
    return make_term(Operation::invert, {make_term(Operation::exists, {value})});
}

bool is_total_of_records(const Term& term) {
    return lang::describe_operation(term.operation).notation == lang::Notation::aggregate;
}

Term find_path_end(const Term& path) {
    return path.operation == Operation::follow ? find_path_end(path.parts[1]) : path;
}

/// Returns `licence.holder` for `licence.holder.name`.
Term drop_path_end(const Term& path) {
    if (path.parts[1].operation != Operation::follow) return path.parts[0];
    return make_term(Operation::follow, {path.parts[0], drop_path_end(path.parts[1])});
}

/// Returns nullopt if the operation is no comparison.
std::optional<bool> compare_literals(Operation operation, std::int64_t left, std::int64_t right) {
    if (operation == Operation::equal) return left == right;
    if (operation == Operation::unequal) return left != right;
    if (operation == Operation::less) return left < right;
    if (operation == Operation::at_most) return left <= right;
    if (operation == Operation::greater) return left > right;
    if (operation == Operation::at_least) return left >= right;
    return std::nullopt;
}

/// Adds what cannot hold if this condition does not.
WrittenConditions rule_out(const Term& condition, WrittenConditions excluded) {
    if (condition.operation == Operation::either)
        return rule_out(condition.parts[0], rule_out(condition.parts[1], std::move(excluded)));
    excluded.insert(lang::write_term(condition));
    return excluded;
}

FailureCondition unite_failures(const FailureCondition& a, const FailureCondition& b) {
    if (!a || !b) return a ? a : b;
    if (rule_out(*a, {}).contains(lang::write_term(*b))) return a;
    return make_term(Operation::either, {*a, *b});
}

/// Returns when a spreadsheet has an error for the term: a look-up has nothing to look for, or a
/// mean has no values.
FailureCondition find_failure(const Term& term, const WrittenConditions& excluded) {
    const auto keep = [&](const Term& condition) -> FailureCondition {
        if (excluded.contains(lang::write_term(condition))) return std::nullopt;
        return condition;
    };
    const auto intersect = [&](const FailureCondition& a, const FailureCondition& b) {
        return a && b ? keep(make_term(Operation::both, {*a, *b})) : std::nullopt;
    };
    const auto& parts = term.parts;
    if (term.operation == Operation::follow) return keep(make_blank_test(drop_path_end(term)));
    if (term.operation == Operation::average_of) return keep(make_blank_test(term));
    if (is_total_of_records(term)) return std::nullopt;
    // Such a test is the guard of an inner IFERROR.
    if (term.operation == Operation::exists && is_total_of_records(parts[0])) return std::nullopt;
    if (term.operation == Operation::if_error)
        return intersect(find_failure(parts[0], excluded), find_failure(parts[1], excluded));
    if (term.operation == Operation::choose)
        return unite_failures(unite_failures(find_failure(parts[0], excluded),
                                             intersect(parts[0], find_failure(parts[1], excluded))),
                              intersect(negate_condition(parts[0]),
                                        find_failure(parts[2], rule_out(parts[0], excluded))));
    FailureCondition failure;
    for (const Term& part : parts) failure = unite_failures(failure, find_failure(part, excluded));
    return failure;
}

class BlankGuards {
  public:
    explicit BlankGuards(const FormulaScope& scope) : scope_{scope} {}

    /// `excluded` has the conditions that the enclosing calls of IF have ruled out.
    [[nodiscard]] Term add(const Term& term, const WrittenConditions& excluded) const {
        if (term.parts.empty()) return term;
        auto parts = term.parts;
        for (Term& part : parts) {
            const bool is_else = term.operation == Operation::choose && &part == &parts.back();
            if (is_total_of_records(term))
                part = add(part, {});
            else
                part = add(part, is_else ? rule_out(parts[0], excluded) : excluded);
        }
        if (is_total_of_records(term) && parts.size() > 2) parts[2] = guard_criteria(parts[2], {});
        auto guarded = make_term(term.operation, parts);
        guarded.text = term.text;
        if (term.operation != Operation::if_error) return guarded;
        const auto failure = find_failure(parts[0], excluded);
        if (!failure) return guarded;
        return make_term(Operation::choose,
                         {*failure, parts[1], is_stored(parts[0]) ? parts[0] : guarded});
    }

  private:
    [[nodiscard]] bool is_stored(const Term& path) const {
        const Term end = find_path_end(path);
        return end.operation == Operation::column &&
               !find_column(scope_.tables, end.collection, end.text)->formula;
    }

    /// `known` has the other sides of the enclosing calls of AND.
    [[nodiscard]] Term guard_criteria(const Term& condition, WrittenConditions known) const {
        if (condition.operation != Operation::both && condition.operation != Operation::either)
            return condition.parts.size() == 2 ? guard_comparison(condition, known) : condition;
        note_conjuncts(condition, known);
        const auto left = guard_criteria(condition.parts[0], known);
        if (condition.operation == Operation::both) note_conjuncts(left, known);
        const auto right = guard_criteria(condition.parts[1], known);
        if (right.operation != condition.operation)
            return make_term(condition.operation, {left, right});
        // One chain needs no brackets in the source.
        return make_term(right.operation,
                         {make_term(right.operation, {left, right.parts[0]}), right.parts[1]});
    }

    static void note_conjuncts(const Term& condition, WrittenConditions& known) {
        known.insert(lang::write_term(condition));
        if (condition.operation == Operation::both)
            for (const Term& part : condition.parts) note_conjuncts(part, known);
    }

    /// In COUNTIF, a blank meets each criterion with `<>`, and no other one.  A user who types
    /// `Fee <> 0` or `Paid = FALSE` means the opposite, which the language does already.
    [[nodiscard]] Term guard_comparison(const Term& comparison,
                                        const WrittenConditions& known) const {
        const bool is_mirrored = comparison.parts[0].operation == Operation::literal;
        const Term& limit = comparison.parts[is_mirrored ? 0 : 1];
        const Term& tested = comparison.parts[is_mirrored ? 1 : 0];
        const bool is_percentage = scope_.names_cells && tested.operation == Operation::multiply;
        const Term& path = is_percentage ? tested.parts[0] : tested;
        const bool takes_blank = comparison.operation == Operation::unequal;
        const bool is_number = limit.type.is(TermType::Kind::number);
        const bool is_criterion = scope_.names_cells
                                      ? is_number || limit.type.is(TermType::Kind::boolean)
                                      : is_number && !takes_blank;
        const auto takes_zero = is_mirrored
                                    ? compare_literals(comparison.operation, limit.number, 0)
                                    : compare_literals(comparison.operation, 0, limit.number);
        if (!is_criterion || limit.operation != Operation::literal ||
            find_path_end(path).operation != Operation::column || takes_zero != !takes_blank)
            return comparison;
        if (takes_blank) return make_term(Operation::either, {make_blank_test(path), comparison});
        const auto guard = make_term(Operation::exists, {path});
        return known.contains(lang::write_term(guard))
                   ? comparison
                   : make_term(Operation::both, {guard, comparison});
    }

    const FormulaScope& scope_;
};

}  // namespace

Term add_blank_guards(const Term& term, const FormulaScope& scope) {
    return BlankGuards{scope}.add(term, {});
}

}  // namespace design
