// SPDX-License-Identifier: Apache-2.0
#include "lang/derived/derived_columns.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "lang/derived/parse_term.hpp"
#include "lang/documentation.hpp"
#include "lang/types.hpp"

namespace lang {

using base::Json;

namespace {

constexpr auto kTermKinds = std::to_array<std::pair<Type::Kind, TermType::Kind>>({
    {Type::Kind::integer, TermType::Kind::number},
    {Type::Kind::decimal, TermType::Kind::number},
    {Type::Kind::date, TermType::Kind::date},
    {Type::Kind::instant, TermType::Kind::time},
    {Type::Kind::text, TermType::Kind::text},
    {Type::Kind::boolean, TermType::Kind::boolean},
});

TermType to_term_type(const Type& type) {
    for (const auto& [compiled, kind] : kTermKinds)
        if (type.is(compiled)) return {kind, type.decimals};
    return {TermType::Kind::other};
}

Type to_compiled_type(TermType type) {
    if (type.decimals > 0) return make_decimal_type(type.decimals);
    for (const auto& [compiled, kind] : kTermKinds)
        if (type.is(kind)) return basic_type(compiled);
    return basic_type(Type::Kind::unknown);
}

TermType read_declared_type(const TypeExpr& written, std::vector<Diagnostic>& diagnostics) {
    if (!written.max && written.choices.empty()) {
        if (written.name == "decimal") return {TermType::Kind::number, written.decimals};
        for (const auto& kinds : kTermKinds)
            if (written.name == write_term_type({kinds.second})) return {kinds.second};
    }
    diagnostics.push_back({written.position, "a derived column cannot have this type",
                           "write int, decimal(2), date, time, string, bool or no type; it is "
                           "private if one of its inputs is"});
    return {};
}

void check_derived_names(const Collection& collection, std::vector<Diagnostic>& diagnostics) {
    const auto& declared = *collection.declared;
    std::set<std::string> used{"today", "none", "true", "false"};
    for (const auto& field : *collection.type.fields) used.insert(field.name);
    for (const auto& name : declared.removed) used.insert(name.text);
    for (const auto& member : declared.members)
        used.insert(member.former_names.begin(), member.former_names.end());
    for (const auto& column : declared.derived)
        if (!used.insert(column.name).second)
            diagnostics.push_back({column.position, "the name " + quoted(column.name) + " is taken",
                                   "a derived column needs a name that no member has or had"});
    if (declared.derived.size() > kDerivedColumnsMax)
        diagnostics.push_back({collection.position,
                               quoted(collection.name) + " has too many derived columns",
                               fmt::format("the limit is {}", kDerivedColumnsMax)});
}

std::vector<FormulaColumn> list_formula_columns(const Collection& collection,
                                                std::vector<Diagnostic>& diagnostics) {
    std::vector<FormulaColumn> columns;
    for (const auto& [name, type, optional] : *collection.type.fields) {
        const Type& plain = type.is(Type::Kind::sealed) ? *type.item : type;
        columns.push_back({name, to_term_type(plain), type.has_private, optional,
                           is_ref(plain) ? plain.limits->target : ""});
    }
    for (const auto& column : collection.declared->derived)
        columns.push_back({.name = column.name,
                           .type = column.type_expr
                                       ? read_declared_type(*column.type_expr, diagnostics)
                                       : TermType{},
                           .formula = *column.formula,
                           .position = column.position});
    return columns;
}

}  // namespace

FormulaTables resolve_derived_columns(File& file, std::vector<Diagnostic>& diagnostics) {
    FormulaTables tables;
    for (const auto& collection : file.collections) {
        if (!collection.declared || collection.is_foreign || !collection.type.fields) continue;
        check_derived_names(collection, diagnostics);
        tables[collection.name] = list_formula_columns(collection, diagnostics);
    }
    std::map<std::string, Term> constants;
    for (const auto& constant : file.constants)
        if (auto literal = read_literal_term(constant.value))
            constants[constant.name] = std::move(*literal);
    for (const auto& mistake : check_formulas(tables, constants))
        diagnostics.push_back(mistake.diagnostic);
    for (auto& collection : file.collections) {
        if (!collection.declared) continue;
        for (auto& column : collection.declared->derived) {
            const auto* checked = find_column(tables, collection.name, column.name);
            if (checked == nullptr || !checked->formula) continue;  // its name is taken
            column.formula = std::make_shared<const Term>(*checked->formula);
            column.type = to_compiled_type(checked->type);
            column.is_private = checked->is_private;
            column.reads.assign(checked->reads.begin(), checked->reads.end());
        }
    }
    return tables;
}

const DerivedDeclaration* find_derived(const Collection& collection, std::string_view name) {
    if (!collection.declared) return nullptr;
    const auto& columns = collection.declared->derived;
    const auto found = std::ranges::find(columns, name, &DerivedDeclaration::name);
    return found == columns.end() ? nullptr : &*found;
}

Type make_shown_type(const Collection& collection) {
    if (!collection.declared || collection.declared->derived.empty()) return collection.type;
    auto fields = *collection.type.fields;
    for (const auto& column : collection.declared->derived)
        fields.push_back({column.name, column.type, true});
    return make_record_type(std::move(fields), collection.type.name);
}

// All other parts of the compiler know only the type of the records, so none can accept such a use.
void explain_derived_uses(const File& file, std::vector<Diagnostic>& diagnostics) {
    for (const auto& collection : file.collections) {
        if (!collection.declared) continue;
        for (const auto& column : collection.declared->derived) {
            const auto name = quoted(column.name);
            const std::array beginnings{collection.name + " has no member " + name,
                                        "unknown name " + name, "the title names " + name};
            for (auto& error : diagnostics)
                if (std::ranges::any_of(beginnings, [&](const std::string& beginning) {
                        return error.message.starts_with(beginning);
                    }))
                    error = {error.position, "the derived column " + name + " cannot be used here",
                             "it is computed when it is read, so only views, tests and other "
                             "derived columns can use it"};
        }
    }
}

Json make_result_schema(TermType type) {
    if (type.is(TermType::Kind::boolean)) return Json::object({{"type", "boolean"}});
    if (type == TermType{TermType::Kind::number}) return Json::object({{"type", "integer"}});
    auto schema = Json::object({{"type", "string"}});
    if (type.decimals > 0) schema.set("format", fmt::format("decimal:{}", type.decimals));
    if (type.is(TermType::Kind::date)) schema.set("format", "date");
    if (type.is(TermType::Kind::time)) schema.set("format", "instant");
    return schema;
}

Json::Array describe_derived_columns(const Collection& collection, std::string_view source) {
    Json::Array columns;
    for (const auto& column : collection.declared->derived) {
        auto entry = Json::object({{"after", column.after},
                                   {"formula", write_term(*column.formula)},
                                   {"name", column.name},
                                   {"schema", make_result_schema(to_term_type(column.type))}});
        if (column.is_private) entry.set("private", true);
        if (!column.reads.empty())
            entry.set("reads", Json::Array(column.reads.begin(), column.reads.end()));
        if (auto hint = comment_above(source, column.position.line);
            !hint.empty() && column.position.line != collection.position.line)
            entry.set("hint", std::move(hint));
        columns.push_back(std::move(entry));
    }
    return columns;
}

}  // namespace lang
