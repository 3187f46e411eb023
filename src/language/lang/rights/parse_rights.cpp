// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/parse_rights.hpp"

#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "lang/registers/parse_register.hpp"
#include "lang/rights/columns.hpp"

namespace lang {

namespace {

constexpr std::array<std::string_view, 5> kVerbs{"create", "update", "delete", "erase",
                                                 "recompute"};
constexpr const char* kColumnRightHint = "write `update fee, paid by cashier;`";

/// A member can have the name of a word that begins a clause.
bool is_at_column(const Cursor& cursor) {
    if (cursor.peek().kind != Token::Kind::name) return false;
    const bool begins_clause = cursor.peek_is("by") || cursor.peek_is("for") ||
                               cursor.peek_is("with") || cursor.peek_is("if");
    return !begins_clause || cursor.peek_is(",", 1) ||
           (cursor.peek_is("by", 1) && cursor.peek(2).kind == Token::Kind::name);
}

std::vector<Token> parse_right_columns(Cursor& cursor) {
    std::vector<Token> columns;
    if (!is_at_column(cursor)) return columns;
    do columns.push_back(cursor.expect_member_name());
    while (cursor.accept(","));
    return columns;
}

std::vector<std::string> expect_roles(Cursor& cursor, const char* hint) {
    if (!cursor.peek_is("by")) cursor.expect("by", hint);
    return parse_roles(cursor);
}

/// Parses all that follows the roles.
void parse_right_options(Cursor& cursor, Right& right) {
    right.for_any_owner = parse_any_owner(cursor);
    right.needs_own_key = parse_own_key(cursor);
    right.needs_reason = cursor.accept("with");
    if (right.needs_reason)
        cursor.expect("reason", "write `update by clerk with reason;`, or `with own key`");
    if (parse_own_key(cursor)) right.needs_own_key = true;
    if (right.step && cursor.accept("label")) right.step->label = cursor.expect_string("a label");
    if (cursor.accept("if")) right.condition = parse_condition(cursor);
}

Right parse_state_change(Cursor& cursor) {
    constexpr const char* kHint = R"(write `step status from "applied" to "granted" by officer;`)";
    const auto expect_state = [&] {
        Token state = cursor.peek();
        cursor.expect_string("a state");
        return state;
    };
    Right right{cursor.next().position, "update"};
    right.columns.push_back(cursor.expect_member_name());
    auto& step = right.step.emplace();
    cursor.expect("from", kHint);
    do step.from.push_back(expect_state());
    while (cursor.accept(","));
    cursor.expect("to", kHint);
    step.to = expect_state();
    right.roles = expect_roles(cursor, kHint);
    parse_right_options(cursor, right);
    return right;
}

Right parse_state_creators(Cursor& cursor) {
    Right right{cursor.next().position, "create"};
    for (const char* word : {"with", "any"}) cursor.expect(word);
    right.columns.push_back(cursor.expect_member_name());
    right.roles = expect_roles(cursor, "write `create with any status by importer;`");
    return right;
}

void parse_verbs(Cursor& cursor, Declaration& declared) {
    Right right{cursor.peek().position, ""};
    std::vector<std::string> verbs;
    do {
        if (std::ranges::none_of(kVerbs, [&](auto verb) { return cursor.peek_is(verb); }))
            cursor.fail(cursor.peek().position,
                        "a member, `check`, `removed`, `sign` or a right must begin here",
                        "write `name: string(1..60);`, or `create, update, delete by clerk;`");
        verbs.push_back(cursor.next().text);
    } while (cursor.accept(","));
    if (verbs == std::vector<std::string>{"update"})
        right.columns = parse_right_columns(cursor);
    else if (is_at_column(cursor))
        cursor.expect(";",
                      "only an `update` of its own names columns, as in `update fee by clerk;`");
    right.roles =
        right.columns.empty() ? parse_roles(cursor) : expect_roles(cursor, kColumnRightHint);
    parse_right_options(cursor, right);
    const bool needs_reason = right.needs_reason;
    if (needs_reason && verbs == std::vector<std::string>{"create"})
        cursor.fail(right.position, "`create` takes no reason", "remove `with reason`");
    for (auto& verb : verbs) {
        right.needs_reason = needs_reason && verb != "create" && verb != "recompute";
        right.verb = std::move(verb);
        declared.rights.push_back(right);
    }
}

/// A right without roles is for every wallet.
void admit_callers(Right& action, const Right& right) {
    if (action.roles.empty() || right.roles.empty())
        action.roles.clear();
    else
        add_new_names(action.roles, right.roles);
}

void merge_updates(Declaration& declared) {
    auto& rights = declared.rights;
    const auto is_update = [](const Right& right) { return right.verb == "update"; };
    const auto first = std::ranges::find_if(rights, is_update);
    if (first == rights.end() ||
        (first->columns.empty() && std::ranges::count_if(rights, is_update) == 1))
        return;
    std::ranges::copy_if(rights, std::back_inserter(declared.updates), is_update);
    *first = Right{first->position, "update", first->roles, first->for_any_owner};
    first->needs_reason = std::ranges::all_of(declared.updates, &Right::needs_reason);
    first->needs_own_key = std::ranges::all_of(declared.updates, &Right::needs_own_key);
    for (const auto& right : declared.updates) admit_callers(*first, right);
    rights.erase(std::remove_if(first + 1, rights.end(), is_update), rights.end());
}

}  // namespace

ReadRight parse_read_right(Cursor& cursor) {
    ReadRight right{cursor.next().position};
    right.columns = parse_right_columns(cursor);
    right.roles = expect_roles(cursor, "write `read name, town by trainee;`");
    right.is_without_history = cursor.accept("without");
    if (right.is_without_history)
        cursor.expect("history", "write `read name by teacher without history;`");
    if (!cursor.accept("if")) return right;
    const auto first = cursor.consumed();
    parse_filters(cursor, right.filters, right.searches);
    right.condition = spell(cursor.consumed_since(first));
    if (cursor.peek_is("||"))
        cursor.expect(";", "`read` has no `||`; write `member in [a, b]`, or a second right");
    return right;
}

void parse_right(Cursor& cursor, Declaration& declared) {
    if (cursor.peek_is("read"))
        declared.reads.push_back(parse_read_right(cursor));
    else if (cursor.peek_is("step"))
        declared.rights.push_back(parse_state_change(cursor));
    else if (cursor.peek_is("create") && cursor.peek_is("with", 1) && cursor.peek_is("any", 2))
        declared.state_creators.push_back(parse_state_creators(cursor));
    else
        parse_verbs(cursor, declared);
}

void merge_rights(Declaration& declared) {
    merge_updates(declared);
    for (const auto& right : declared.state_creators) {
        const auto create = std::ranges::find(declared.rights, "create", &Right::verb);
        if (create == declared.rights.end())
            declared.rights.push_back({right.position, "create", right.roles});
        else
            admit_callers(*create, right);
    }
}

}  // namespace lang
