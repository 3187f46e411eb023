// SPDX-License-Identifier: Apache-2.0
#include "design/formulas/scope.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>
#include <utility>

#include "design/formulas/notation.hpp"
#include "design/names.hpp"
#include "lang/derived/derived_columns.hpp"
#include "lang/registers/expansion.hpp"
#include "lang/types.hpp"
#include "registers/derived/plan.hpp"
#include "text/letter_case.hpp"
#include "text/normal_form.hpp"

namespace design {

namespace {

/// Adds the texts that the term can give.  Returns false if it can give other values too.
bool collect_fixed_texts(const lang::Term& term, const FormulaScope& scope,
                         std::set<std::string>& texts) {
    using lang::Operation;
    if (!term.type.is(lang::TermType::Kind::text)) return term.type.is(lang::TermType::Kind::blank);
    if (term.operation == Operation::literal) {
        texts.insert(term.text);
        return true;
    }
    if (const auto known = scope.choices.find(term.collection + '.' + term.text);
        known != scope.choices.end()) {
        texts.insert(known->second.begin(), known->second.end());
        return true;
    }
    const bool first_selects =
        term.operation == Operation::choose || term.operation == Operation::follow;
    if (!first_selects && term.operation != Operation::if_error) return false;
    return std::ranges::all_of(
        term.parts | std::views::drop(first_selects ? 1 : 0),
        [&](const lang::Term& part) { return collect_fixed_texts(part, scope, texts); });
}

void add_stored_choices(const lang::Collection& collection, FormulaScope& scope) {
    if (!collection.type.fields) return;
    for (const auto& [name, type, optional] : *collection.type.fields) {
        const auto& limits = (type.is(lang::Type::Kind::sealed) ? *type.item : type).limits;
        if (limits && !limits->choices.empty())
            scope.choices[collection.name + '.' + name].insert(limits->choices.begin(),
                                                               limits->choices.end());
    }
}

void add_derived_choices(FormulaScope& scope) {
    for (int level = 1; level <= lang::kDerivedChainMax; ++level)
        for (const auto& [collection, columns] : scope.tables)
            for (const auto& column : columns)
                if (std::set<std::string> texts;
                    column.level == level && collect_fixed_texts(*column.formula, scope, texts))
                    scope.choices[collection + '.' + column.name] = std::move(texts);
}

/// A lookup has the labels of the choices that it repeats.
void add_lookup_labels(FormulaScope& scope) {
    for (int level = 1; level <= lang::kDerivedChainMax; ++level)
        for (const auto& [collection, columns] : scope.tables)
            for (const auto& column : columns) {
                if (column.level != level) continue;
                const lang::Term* read = &*column.formula;
                while (read->operation == lang::Operation::follow) read = &read->parts.at(1);
                const auto source = read->collection + '.' + read->text;
                if (read->operation != lang::Operation::column || !scope.choices.contains(source))
                    continue;
                for (const auto& choice : scope.choices.at(source))
                    if (const auto label = scope.labels.find(source + '=' + choice);
                        label != scope.labels.end())
                        scope.labels.emplace(collection + '.' + column.name + '=' + choice,
                                             label->second);
            }
}

}  // namespace

FormulaScope FormulaScope::of_source(lang::File file, const std::string& language) {
    std::vector<lang::Diagnostic> ignored;
    lang::TypeTable types{file, ignored};
    lang::resolve_collections(file, types);
    FormulaScope scope{lang::resolve_derived_columns(file, ignored)};
    for (const auto& collection : file.collections) add_stored_choices(collection, scope);
    add_derived_choices(scope);
    const auto primary = language.substr(0, language.find('-'));
    scope.is_german = primary == "de";
    for (const auto& wanted : {std::string{}, primary, language})
        for (const auto& label : file.labels) {
            if (label.language != wanted) continue;
            std::string subject;
            for (const auto& step : label.path)
                subject += (step.kind == lang::Token::Kind::text ? '=' : '.') + step.text;
            if (subject.starts_with('.')) scope.labels[subject.substr(1)] = label.text;
        }
    add_lookup_labels(scope);
    return scope;
}

FormulaScope FormulaScope::of_register(const registers::Register& contract,
                                       const std::string& language) {
    FormulaScope scope{.tables = registers::list_formula_tables(contract.tables),
                       .is_german = language.substr(0, language.find('-')) == "de"};
    lang::check_formulas(scope.tables);
    for (const auto& table : contract.tables) {
        scope.labels[table.name] = table.labels.choose(language);
        for (const auto* columns : {&table.columns, &table.derived})
            for (const auto& column : *columns) {
                const auto path = table.name + '.' + column.name;
                scope.labels[path] = column.labels.choose(language);
                for (const auto& choice : column.type.choices) {
                    scope.choices[path].insert(choice);
                    scope.labels[fmt::format("{}={}", path, choice)] =
                        registers::label_choice(column.choices, choice, language);
                }
            }
    }
    add_derived_choices(scope);
    add_lookup_labels(scope);
    return scope;
}

std::string FormulaScope::label_of(const std::string& collection, const std::string& column) const {
    const auto found = labels.find(column.empty() ? collection : collection + '.' + column);
    if (found != labels.end() && !found->second.empty()) return found->second;
    auto label = column.empty() ? collection : column;
    std::ranges::replace(label, '_', ' ');
    if (label[0] >= 'a') label[0] = static_cast<char>(label[0] - 'a' + 'A');
    return label;
}

std::string FormulaScope::read_choice(const std::string& path, const std::string& typed) const {
    constexpr std::size_t kNamedChoicesMax = 30;  // in a refusal
    const auto& stored = choices.at(path);
    const auto folded = text::fold_case(typed);
    std::vector<std::string> named;
    for (const auto& choice : stored) {
        const auto label = labels.find(fmt::format("{}={}", path, choice));
        const auto& shown = label == labels.end() ? choice : label->second;
        if (text::fold_case(shown) == folded) return choice;
        if (named.size() < kNamedChoicesMax) named.push_back('"' + shown + '"');
    }
    for (const auto& choice : stored)
        if (text::fold_case(choice) == folded) return choice;
    if (named.size() < stored.size()) named.emplace_back("…");
    refuse_formula("formula_choice",
                   "\"{0}\" is not a choice of its column. Write one of these: {1}",
                   make_label(typed), fmt::format("{}", fmt::join(named, ", ")));
}

std::vector<std::string> FormulaScope::list_references(const std::string& from,
                                                       const std::string& to) const {
    std::vector<std::string> names;
    for (const auto& column : tables.at(from))
        if (column.target == to) names.push_back(column.name);
    return names;
}

Kind to_member_kind(lang::TermType type) {
    return registers::read_kind(lang::make_result_schema(type));
}

}  // namespace design
