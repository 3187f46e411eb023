// SPDX-License-Identifier: Apache-2.0
#include "registers/derived/plan.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <string>
#include <utility>

#include "lang/derived/derived_columns.hpp"
#include "lang/derived/parse_term.hpp"
#include "registers/table.hpp"

namespace registers {

using lang::FormulaColumn;
using lang::Operation;
using lang::TermType;

namespace {

std::vector<FormulaColumn> list_formula_columns(const Table& table) {
    std::vector<FormulaColumn> columns;
    for (const auto& stored : table.columns) {
        const auto& type = stored.type;
        columns.push_back({stored.name, to_term_type(type), type.is_private, true,
                           type.is(kTextType) ? type.target : ""});
        if (const auto* old = table.find(table.lineage.find_replaced(stored.name))) {
            columns.back().replaced = old->name;
            columns.back().is_private |= old->type.is_private;
        }
    }
    for (const auto& one : table.derived | std::views::take(lang::kDerivedColumnsMax)) {
        const auto& name = one.name;
        const auto as_term = lang::parse_term(name);
        auto formula = lang::parse_term(one.formula);
        if (!formula || !as_term || as_term->operation != Operation::column ||
            as_term->text != name || std::ranges::contains(columns, name, &FormulaColumn::name))
            continue;
        columns.push_back({.name = name,
                           .type = to_term_type(one.type),
                           .formula = std::move(formula),
                           .after = one.after});
    }
    return columns;
}

bool has_derived_columns(const std::vector<Table>& tables) {
    return std::ranges::any_of(tables, [](const Table& one) { return !one.derived.empty(); });
}

class DerivedPlanner {
  public:
    explicit DerivedPlanner(lang::FormulaTables tables) : tables_{std::move(tables)} {}

    DerivedPlan run(lang::UtcOffset offset) && {
        plan_.offset = offset;
        lang::check_formulas(tables_);
        std::multimap<int, const FormulaColumn*> by_level;
        for (const auto& [collection, columns] : tables_)
            for (const auto& column : columns) {
                if (column.level == 0) continue;
                add_column(collection, column);
                by_level.emplace(column.level, &column);
            }
        for (const auto* column : by_level | std::views::values) {
            const auto index = slots_.at(column);
            auto formula = *column->formula;
            bind(formula, plan_.columns[index]);
            plan_.slots[index].formula = std::move(formula);
        }
        return std::move(plan_);
    }

  private:
    static void add_once(std::vector<std::size_t>& list, std::size_t index) {
        if (!std::ranges::contains(list, index)) list.push_back(index);
    }

    void add_column(const std::string& collection, const FormulaColumn& column) {
        const auto schema = lang::make_result_schema(column.type);
        DerivedColumn added{collection, column.name, read_column_type(schema), schema,
                            column.after};
        added.type.is_private = column.is_private;
        added.is_linked = !column.reads.empty();
        added.index = slots_[&column] = plan_.slots.size();
        plan_.slots.push_back({column.type});
        plan_.columns.push_back(std::move(added));
    }

    std::size_t add_input(const std::string& collection, const std::string& member) {
        plan_.inputs.push_back({plan_.inputs.size(), collection, member});
        return plan_.inputs.back().index;
    }

    /// Sets the slot of a column, and adds the inputs of a stored one to the list.
    void bind_column(lang::Term& term, std::vector<std::size_t>& inputs) {
        const auto& column = *lang::find_column(tables_, term.collection, term.text);
        const auto [known, is_new] = slots_.try_emplace(&column, plan_.slots.size());
        term.slot = known->second;
        if (column.formula) return;
        if (is_new) {
            plan_.slots.push_back({column.type, {}, add_input(term.collection, column.name)});
            if (!column.replaced.empty())
                plan_.slots.back().replaced_input = add_input(term.collection, column.replaced);
        }
        const auto& slot = plan_.slots[term.slot];
        add_once(inputs, slot.input);
        if (slot.replaced_input) add_once(inputs, *slot.replaced_input);
    }

    void bind(lang::Term& term, DerivedColumn& user) {
        const bool is_aggregate =
            lang::describe_operation(term.operation).notation == lang::Notation::aggregate;
        if (is_aggregate) bind_column(term.parts[0], user.references);
        for (auto& part : term.parts | std::views::drop(is_aggregate ? 1 : 0)) bind(part, user);
        if (term.operation == Operation::today) user.uses_today = true;
        if (term.operation != Operation::column) return;
        bind_column(term, user.inputs);
        if (term.slot >= plan_.columns.size()) return;
        const auto& used = plan_.columns[term.slot];
        for (const auto index : used.inputs) add_once(user.inputs, index);
        for (const auto index : used.references) add_once(user.references, index);
        user.uses_today = user.uses_today || used.uses_today;
    }

    lang::FormulaTables tables_;
    DerivedPlan plan_;
    std::map<const FormulaColumn*, std::size_t> slots_;
};

}  // namespace

lang::FormulaTables list_formula_tables(const std::vector<Table>& tables) {
    lang::FormulaTables listed;
    for (const auto& table : tables)
        if (table.is_declared) listed[table.name] = list_formula_columns(table);
    return listed;
}

TermType to_term_type(const ColumnType& type) {
    if (type.is(kIntegerType)) return {TermType::Kind::number};
    if (type.is(kDecimalType)) return {TermType::Kind::number, type.decimals};
    if (type.is(kDateType)) return {TermType::Kind::date};
    if (type.is(kInstantType)) return {TermType::Kind::time};
    if (type.is(kBooleanType)) return {TermType::Kind::boolean};
    return {type.kind->json_type == "string" ? TermType::Kind::text : TermType::Kind::other};
}

DerivedColumns::DerivedColumns() : plan_{std::make_shared<const DerivedPlan>()} {}

DerivedColumns::DerivedColumns(const std::vector<Table>& tables, lang::UtcOffset offset)
    : DerivedColumns{has_derived_columns(tables) ? list_formula_tables(tables)
                                                 : lang::FormulaTables{},
                     offset} {}

DerivedColumns::DerivedColumns(lang::FormulaTables tables, lang::UtcOffset offset)
    : plan_{std::make_shared<const DerivedPlan>(DerivedPlanner{std::move(tables)}.run(offset))} {}

const std::vector<DerivedColumn>& DerivedColumns::all() const { return plan_->columns; }

const std::vector<DerivedInput>& DerivedColumns::inputs() const { return plan_->inputs; }

const DerivedColumn* DerivedColumns::find(std::string_view collection,
                                          std::string_view name) const {
    for (const auto& column : all())
        if (column.collection == collection && column.name == name) return &column;
    return nullptr;
}

}  // namespace registers
