// SPDX-License-Identifier: Apache-2.0
#include "design/formula.hpp"

#include <utility>

#include "design/formulas/computed_member.hpp"
#include "lang/derived/parse_term.hpp"
#include "registers/derived/plan.hpp"

namespace design {

namespace {

lang::FormulaColumn to_formula_column(const Member& member, bool derives_all) {
    const bool is_computed = member.kind == Kind::computed;
    auto kind = is_computed ? member.result : member.kind;
    if (kind == Kind::number) kind = member.pattern.empty() ? Kind::integer : Kind::string;
    lang::FormulaColumn column{member.name,
                               registers::to_term_type({&registers::value_type_of(kind),
                                                        static_cast<int>(member.decimals)}),
                               member.is_private, member.is_optional,
                               kind == Kind::ref ? member.target : ""};
    if (is_computed && (derives_all || member.is_derived))
        column.formula = lang::parse_term(member.formula);
    return column;
}

FormulaScope make_proposed_scope(std::span<const FormulaTable> all, bool derives_all) {
    FormulaScope scope{.names_cells = true};
    for (const auto& [collection, members] : all) {
        auto& columns = scope.tables[collection];
        for (const auto& member : members) {
            columns.push_back(to_formula_column(member, derives_all));
            scope.labels[collection + '.' + member.name] = member.label;
        }
    }
    return scope;
}

}  // namespace

std::expected<Member, tables::Remark> design_formula(std::string_view formula, const Member& column,
                                                     std::span<const FormulaTable> all,
                                                     const std::string& collection,
                                                     std::optional<std::size_t> decimals) {
    try {
        return make_computed_member(formula, column, make_proposed_scope(all, false), collection,
                                    decimals);
    } catch (const tables::ImportError& error) {
        return std::unexpected{error.remark()};
    }
}

registers::DerivedColumns prepare_formulas(std::span<const FormulaTable> all,
                                           lang::UtcOffset offset) {
    return {make_proposed_scope(all, true).tables, offset};
}

}  // namespace design
