// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/formula_edits.hpp"

#include <algorithm>
#include <cstddef>
#include <vector>

#include "design/file_survey.hpp"
#include "design/formulas/computed_member.hpp"
#include "design/formulas/notation.hpp"
#include "design/member_edits.hpp"
#include "design/member_uses.hpp"
#include "lang/cursor.hpp"
#include "lang/derived/parse_term.hpp"
#include "lang/registers/formulas.hpp"

namespace design {

using base::Json;

namespace {

struct DerivedUse {
    lang::Position position;
    std::string label;  // of the derived column
};

std::vector<DerivedUse> list_derived_uses(const EditedCollection& edited, const std::string& name) {
    const auto scope = FormulaScope::of_source(edited.file());
    std::vector<DerivedUse> uses;
    for (const auto& table : scope.tables)
        for (const auto& column : table.second) {
            if (!column.formula) continue;
            lang::walk_term(*column.formula, [&](const lang::Term& term) {
                if (term.collection == edited.collection().name && term.text == name)
                    uses.push_back({term.position, scope.label_of(table.first, column.name)});
            });
        }
    return uses;
}

/// The new column takes the place, the labels and the uses of the stored one.
void supersede_stored(EditedCollection& edited, Member member) {
    auto& text = edited.text();
    const auto& collection = edited.collection().name;
    const auto old_name = member.name;
    member.label = FormulaScope::of_source(edited.file()).label_of(collection, old_name);
    member.name = edited.list_used_names().add(old_name, edited.declared().singular);
    for (const auto& [entry, language] : edited.list_labels(old_name)) {
        text.replace(entry.first + 2, member.name);
        if (language.empty()) member.label.clear();
    }
    text.replace(edited.find_member(old_name), write_member(member));
    declare_removed(edited, old_name);
    edited.replace_in_title(old_name, member.is_derived ? "" : '{' + member.name + '}');
    rename_uses(text, {collection, edited.declared().singular, old_name, member.name});
    rename_derived_input(edited, old_name, member.name);
}

void replace_formula(EditedCollection& edited, const Member& member) {
    auto& text = edited.text();
    const auto item = edited.find_member(member.name);
    const auto formula = find_formula(text, item);
    if (formula.first == 0) refuse("bad_type", "The member " + member.name + " has no formula.");
    if (!edited.is_derived(member.name)) {
        const auto old = edited.describe(member.name);
        if (member.is_derived || old.kind != member.result || old.decimals != member.decimals)
            return supersede_stored(edited, member);
    }
    text.replace({item.first, formula.last}, write_computed(member));
}

/// A stored formula gets its types as a derived column with this name, which no formula can use.
std::string name_stored_twin(const std::string& member) { return '=' + member; }

void add_stored_twins(const lang::File& file, lang::FormulaTables& all) {
    for (const auto& collection : file.collections) {
        if (!collection.declared || !all.contains(collection.name)) continue;
        for (const auto& member : collection.declared->members)
            if (member.formula)
                all[collection.name].push_back(
                    {.name = name_stored_twin(member.name),
                     .formula = lang::parse_term(lang::spell(member.formula->tokens))});
    }
    lang::check_formulas(all);
}

}  // namespace

void apply_change(EditedCollection& edited, const SetFormula& change) {
    const auto& table = edited.collection().name;
    const auto scope = FormulaScope::of_source(edited.file(), change.language);
    if (!scope.tables.contains(table))
        refuse("no_collection", "Only the contract that owns a collection can give it a formula.");
    Member column{.name = change.column, .label = change.label};
    if (change.decimals) column.decimals = *change.decimals;
    const bool is_new = column.name.empty();
    if (is_new) {
        column.label = require_label(column.label);
        column.name = edited.choose_name(column.label, {});
    }
    // Without such a right, nobody could store the results.
    column.is_private = lang::find_recompute_model(edited.collection()) == nullptr;
    const auto member = make_computed_member(change.formula, column, scope, table, change.decimals);
    if (is_new) return edited.text().add_after(edited.list_members().back(), write_member(member));
    replace_formula(edited, member);
}

void rename_derived_input(EditedCollection& edited, const std::string& from,
                          const std::string& to) {
    auto& text = edited.text();
    const auto uses = list_derived_uses(edited, from);
    for (std::size_t index = 0; text.at(index).kind != lang::Token::Kind::end; ++index)
        if (std::ranges::contains(uses, text.at(index).position, &DerivedUse::position))
            text.replace(index, to);
}

void require_no_derived_use(const EditedCollection& edited, const std::string& name) {
    if (const auto uses = list_derived_uses(edited, name); !uses.empty())
        refuse_formula("formula_input",
                       "The formula of {} uses this column. Change or remove that formula first.",
                       uses.front().label);
}

Json describe_formulas(const std::string& source, const std::string& language) {
    const auto file = parse_edited_source(source);
    auto scope = FormulaScope::of_source(file, language);
    add_stored_twins(file, scope.tables);
    auto formulas = Json::object();
    for (const auto& [collection, columns] : scope.tables)
        for (const auto& column : columns) {
            const auto* twin = find_column(scope.tables, collection, name_stored_twin(column.name));
            const auto& checked = twin != nullptr ? *twin : column;
            if (checked.level == 0 || column.name.starts_with(name_stored_twin("")) ||
                (twin != nullptr && !is_storable(*twin->formula, scope.tables)))
                continue;
            auto entry = Json::object({{"text", write_notation(*checked.formula, scope)}});
            if (column.type != checked.formula->type) entry.set("decimals", column.type.decimals);
            formulas.set(collection + '.' + column.name, std::move(entry));
        }
    return formulas;
}

}  // namespace design
