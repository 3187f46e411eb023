// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/column_facts.hpp"

#include <algorithm>
#include <iterator>
#include <vector>

#include "base/loose_json.hpp"
#include "lang/lexer.hpp"
#include "registers/labels.hpp"
#include "registers/table.hpp"

namespace registers {

namespace loose = base::loose;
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
    for (const char* name : {"compiler", "utc_offset"})
        add({name, loose::part_or_null(version.payload, {"description", name})});
}

bool ColumnFacts::is_same_as(const ColumnFacts& other) const {
    return is_complete_ && other.is_complete_ && facts_ == other.facts_;
}

void ColumnFacts::add(Json::Array fact) { facts_.insert(base::write_json(Json(std::move(fact)))); }

const Json& ColumnFacts::find_entry(const lang::Collection& table) const {
    return loose::part_or_null(version_.payload, {"collections", table.name});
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
    const Json& entry = find_entry(*table);
    if (std::ranges::count(loose::list_texts(entry, "members"), column) > 0) {
        add_labels(*table, column);
        add_stored(*table, column);
        add_writers(*table, column);
    }
    for (const Json& derived : loose::items_or_none(loose::member_or_null(entry, "derived"))) {
        if (loose::text_or_empty(derived, "name") != column) continue;
        add_labels(*table, column);
        add({identify(*table, column), "result", loose::member_or_null(derived, "schema")});
        add_formula(*table, column, loose::text_or_empty(derived, "formula"));
    }
}

void ColumnFacts::add_table(const lang::Collection& table) {
    const auto& writers = writers_[table.name] = code_.find_writers(table.name);
    add_code(writers);
    const Json& entry = find_entry(table);
    for (const char* name : {"number", "owned"})
        add({table.name, name, loose::member_or_null(entry, name)});
    for (const auto& member : loose::list_texts(entry, "key"))
        add({identify(table, member), "key"});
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

void ColumnFacts::add_labels(const lang::Collection& table, const std::string& column) {
    const auto id = identify(table, column);
    const auto own = table.name + '.' + column;
    auto general = write_in_words(column);
    for (const auto& [language, subject, text] : list_labels(version_.payload, table.name + '.')) {
        if (subject == own && language.empty() && !text.empty())
            general = text;
        else if (subject == own || subject.starts_with(own + '='))
            add({id, "label", language, subject.substr(own.size()), text});
    }
    add({id, "label", general});
    for (const auto& comment : list_labels(version_.payload, "comment:"))
        if (comment.subject == "comment:" + own)
            add({id, "comment", comment.language, comment.text});
}

void ColumnFacts::add_stored(const lang::Collection& table, const std::string& column) {
    const auto id = identify(table, column);
    const Json& entry = find_entry(table);
    const Json& schema = loose::member_or_null(entry, "schema");
    add({id, "type", loose::part_or_null(schema, {"properties", column}),
         std::ranges::count(loose::list_texts(schema, "required"), column) > 0});
    for (const char* part : {"create_defaults", "defaults", "hints", "predecessors", "retired"})
        add({id, part, loose::part_or_null(entry, {part, column})});
    const auto described = Table::parse(entry);
    add({id, "stored as", names_.rename(table.name, column)});
    for (const auto& name : described.stored_names(column)) add({id, "stored as", name});
    if (const auto old = described.find_replaced(column); !old.empty()) {
        add({id, "replaces", identify(table, old)});
        add_column(table.name, old);
    }
    if (described.computed.contains(column))
        add_formula(table, column, described.computed.at(column));
    for (const Json& sign_off : loose::items_or_none(loose::member_or_null(entry, "signs")))
        if (loose::text_or_empty(sign_off, "name") == column) add({id, "sign-off", sign_off});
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
    add({id, "states", loose::part_or_null(find_entry(table), {"rights", "states", column})});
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
