// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/column_facts.hpp"

#include <algorithm>
#include <iterator>
#include <vector>

#include "lang/lexer.hpp"
#include "ledger/organisations/record_lists.hpp"
#include "registers/table.hpp"

namespace registers {

using base::Json;

namespace {

bool mentions_name(const std::vector<lang::Token>& tokens, const std::string& name) {
    return std::ranges::any_of(tokens, [&](const lang::Token& token) {
        return token.kind == lang::Token::Kind::name && token.text == name;
    });
}

/// A divided `update` is in the list as its parts.
std::vector<lang::Right> list_writing_rights(const lang::Declaration& declared) {
    auto rights = declared.updates;
    std::ranges::copy_if(declared.rights, std::back_inserter(rights), [&](const auto& right) {
        return right.verb != "update" || declared.updates.empty();
    });
    std::ranges::copy(declared.state_creators, std::back_inserter(rights));
    return rights;
}

std::vector<std::string> list_named_tables(const WrittenCode::Reach& code, const lang::File& file) {
    std::vector<std::string> names;
    for (const auto& table : file.collections)
        if (table.declared && code.names.contains(table.name)) names.push_back(table.name);
    return names;
}

bool can_write_column(const lang::Right& right, const lang::MemberRules& member) {
    if (!right.sign_off.empty()) return right.sign_off == member.name;
    if (right.verb == "recompute") return member.formula.has_value();
    return right.columns.empty() || mentions_name(right.columns, member.name) ||
           std::ranges::any_of(member.former_names, [&](const std::string& former) {
               return mentions_name(right.columns, former);
           });
}

Json::Array list_step_states(const lang::Right& right) {
    Json::Array states;
    if (!right.step) return states;
    for (const auto& state : right.step->from) states.emplace_back(state.text);
    states.emplace_back(right.step->to.text);
    states.emplace_back(right.step->label);
    return states;
}

}  // namespace

ColumnFacts::ColumnFacts(const ContractDraft& version, const ColumnRenames& names)
    : version_{version}, names_{names}, code_{version.source} {
    add({"contract", version.parsed->generation, version.parsed->utc_offset.minutes});
}

bool ColumnFacts::is_same_as(const ColumnFacts& other) const {
    return is_complete_ && other.is_complete_ && facts_ == other.facts_;
}

void ColumnFacts::add(Json::Array fact) { facts_.insert(base::write_json(Json(std::move(fact)))); }

const Table& ColumnFacts::describe(const lang::Collection& table) const {
    return version_.parsed->table(table.name);
}

std::string ColumnFacts::identify(const lang::Collection& table, const std::string& column) const {
    return table.name + '.' + names_.rename(table.name, column);
}

void ColumnFacts::add_column(const std::string& collection, const std::string& column) {
    const auto& tables = code_.file().collections;
    const auto table = std::ranges::find(tables, collection, &lang::Collection::name);
    if (table == tables.end() || !table->declared) {
        is_complete_ = false;
        return;
    }
    if (!columns_.emplace(collection, column).second) return;
    if (!writers_.contains(collection)) add_table(*table);
    if (const auto* stored = describe(*table).find(column)) {
        add_labels(*table, *stored);
        add_stored(*table, *stored);
        add_writers(*table, column);
    }
    for (const auto& derived : describe(*table).derived) {
        if (derived.name != column) continue;
        add_labels(*table, derived);
        add({identify(*table, column), "result", derived.schema});
        add_formula(*table, column, derived.formula);
    }
}

void ColumnFacts::add_table(const lang::Collection& table) {
    const auto& writers = writers_[table.name] = code_.find_writers(table.name);
    add_code(writers);
    const auto& described = describe(table);
    add({table.name, "table", described.is_owned, described.number_pattern.has_value(),
         described.number_pattern.value_or("")});
    for (const auto& column : described.key) add({identify(table, column), "is in the key"});
    if (table.is_owned) add_column(table.name, "owner");
    for (const auto& sign_off : table.declared.value().sign_offs)
        if (sign_off.locks) add_column(table.name, sign_off.name);
}

void ColumnFacts::add_code(const WrittenCode::Reach& code) {
    for (const auto& declaration : code.declarations) add({"code", declaration});
    for (const auto& table : list_named_tables(code, code_.file()))
        for (const auto& name : code.names) add_column(table, name);
}

std::string ColumnFacts::add_condition(const lang::Collection& table,
                                       const lang::Condition& condition) {
    add_code(code_.follow(condition.tokens));
    return names_.respell(table.name, condition.tokens);
}

void ColumnFacts::add_labels(const lang::Collection& table, const Column& column) {
    const auto id = identify(table, column.name);
    add({id, "label", column.labels.choose("", write_in_words(column.name))});
    for (const auto& [language, text] : column.labels.by_language)
        if (!language.empty()) add({id, "label", language, text});
    for (const auto& choice : column.choices)
        for (const auto& [language, text] : choice.labels.by_language)
            add({id, "choice", choice.value, language, text});
    for (const auto& [language, text] : column.comments.by_language)
        add({id, "comment", language, text});
}

void ColumnFacts::add_stored(const lang::Collection& table, const Column& column) {
    const auto& name = column.name;
    const auto id = identify(table, name);
    const auto& described = describe(table);
    const auto& lineage = described.lineage;
    add({id, "type", column.schema, column.presence == Presence::always_stored});
    add({id, "default", column.default_value,
         lineage.defaults.contains(name) ? lineage.defaults.at(name) : Json{}});
    add({id, "hint", column.comment});
    for (const auto& choice : column.choices)
        if (choice.is_retired) add({id, "not offered", choice.value});
    add({id, "earlier types", ledger::strings_to_json(lineage.list_predecessors(name))});
    add({id, "stored as", names_.rename(table.name, name)});
    for (const auto& stored : lineage.stored_names(name)) add({id, "stored as", stored});
    if (const auto old = lineage.find_replaced(name); !old.empty()) {
        add({id, "replaces", identify(table, old)});
        add_column(table.name, old);
    }
    if (column.origin == Origin::computed) add_formula(table, name, column.formula);
    for (const auto& sign_off : described.sign_offs)
        if (sign_off.name == name)
            add({id, "sign-off", name, sign_off.meaning, ledger::strings_to_json(sign_off.roles),
                 sign_off.excludes_authors, sign_off.locks});
}

void ColumnFacts::add_writers(const lang::Collection& table, const std::string& column) {
    const auto id = identify(table, column);
    const auto& declared = table.declared.value();
    lang::MemberRules member{.position = {}, .name = column};  // `owner` and sign-offs have none
    for (const auto& rules : declared.members)
        if (rules.name == column) member = rules;
    // An action can copy a whole record without naming its columns.
    for (const auto& other : list_named_tables(writers_.at(table.name), code_.file()))
        add_column(other, column);
    add({id, "first value", member.is_initial, member.value_source});
    for (const auto& check : declared.checks)
        if (mentions_name(check.tokens, column)) add({id, "check", add_condition(table, check)});
    if (const auto& states = describe(table).rights.states; states.contains(column))
        add({id, "first state", states.at(column).first,
             ledger::strings_to_json(states.at(column).creators)});
    for (const auto& right : list_writing_rights(declared)) {
        if (!can_write_column(right, member)) continue;
        const auto condition = right.condition ? add_condition(table, *right.condition) : "";
        // A right without roles is for everyone.
        for (const auto& role : right.roles.empty() ? std::vector<std::string>(1) : right.roles)
            add({id, right.verb, role, condition, list_step_states(right), right.for_any_owner,
                 right.needs_own_key});
    }
}

void ColumnFacts::add_formula(const lang::Collection& table, const std::string& column,
                              const std::string& formula) {
    std::vector<lang::Diagnostic> errors;
    const auto tokens = lang::lex(formula, errors);
    add({identify(table, column), "formula", add_condition(table, {tokens, ""})});
    for (const auto& token : tokens)
        if (token.kind == lang::Token::Kind::name) add_column(table.name, token.text);
}

}  // namespace registers
