// SPDX-License-Identifier: Apache-2.0
#include "registers/differences/column_facts.hpp"

#include <algorithm>
#include <iterator>
#include <vector>

#include "base/loose_json.hpp"
#include "lang/parser.hpp"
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

/// Whether one of the expressions that the generated actions evaluate has this name.
bool evaluates_name(const lang::Declaration& declared, const std::string& name) {
    auto expressions = declared.checks;
    for (const auto& right : list_writing_rights(declared))
        if (right.condition) expressions.push_back(*right.condition);
    for (const auto& member : declared.members)
        if (member.formula) expressions.push_back(*member.formula);
    return std::ranges::any_of(expressions,
                               [&](const auto& one) { return mentions_name(one.tokens, name); });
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
    : version_{version}, names_{names} {
    std::vector<lang::Diagnostic> errors;
    file_ = lang::parse(version.source, errors);
    if (!errors.empty()) file_ = {};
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
    const auto table = std::ranges::find(file_.collections, collection, &lang::Collection::name);
    if (table == file_.collections.end() || !table->declared) {
        is_complete_ = false;
        return;
    }
    if (!columns_.emplace(collection, column).second) return;
    if (tables_.insert(collection).second) add_table(*table);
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
    const Json& entry = find_entry(table);
    for (const char* name : {"number", "owned"})
        add({table.name, name, loose::member_or_null(entry, name)});
    for (const auto& member : loose::list_texts(entry, "key"))
        add({identify(table, member), "key"});
    if (table.is_owned) add_column(table.name, "owner");
    for (const auto& sign_off : table.declared.value().sign_offs)
        if (sign_off.locks) add_column(table.name, sign_off.name);
    add_written_code(table);
}

void ColumnFacts::add_written_code(const lang::Collection& table) {
    for (const Json& function : version_.functions) {
        const auto action = loose::text_or_empty(function, "name");
        if (std::ranges::count(loose::list_texts(function, "collections"), table.name) == 0 ||
            !runs_written_code(action, table))
            continue;
        for (const char* part : {"image", "params", "roles"})
            add({action, part, loose::member_or_null(function, part)});
    }
}

bool ColumnFacts::runs_written_code(const std::string& action,
                                    const lang::Collection& table) const {
    if (std::ranges::count(file_.functions, action, &lang::Function::name) > 0) return true;
    const auto generated_for = loose::text_or_empty(
        loose::part_or_null(version_.payload, {"description", "actions", action}), "collection");
    const auto own = std::ranges::find(file_.collections, generated_for, &lang::Collection::name);
    if (own == file_.collections.end() || !own->declared) return false;
    const auto is_used = [&](const auto& one) {
        return evaluates_name(own->declared.value(), one.name);
    };
    // A function can write to any table.  A constant only changes what a condition allows.
    return std::ranges::any_of(file_.functions, is_used) ||
           (generated_for == table.name && std::ranges::any_of(file_.constants, is_used));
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
    add({id, "first value", member.is_initial, member.value_source});
    for (const auto& check : declared.checks)
        if (mentions_name(check.tokens, column))
            add({id, "check", names_.respell(table.name, check.tokens)});
    add({id, "states", loose::part_or_null(find_entry(table), {"rights", "states", column})});
    for (const auto& right : list_writing_rights(declared)) {
        if (!can_write_column(right, member)) continue;
        const auto condition =
            right.condition ? names_.respell(table.name, right.condition->tokens) : "";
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
    add({identify(table, column), "formula", names_.respell(table.name, tokens)});
    for (const auto& token : tokens)
        if (token.kind == lang::Token::Kind::name) add_column(table.name, token.text);
}

}  // namespace registers
