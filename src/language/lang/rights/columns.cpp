// SPDX-License-Identifier: Apache-2.0
#include "lang/rights/columns.hpp"

#include <algorithm>
#include <utility>

#include "lang/registers/declarations.hpp"
#include "lang/registers/literals.hpp"
#include "lang/types.hpp"

namespace lang {

void add_new_names(std::vector<std::string>& names, const std::vector<std::string>& more) {
    std::set<std::string> known{names.begin(), names.end()};
    for (const auto& name : more)
        if (known.insert(name).second) names.push_back(name);
}

const MemberRules* find_column(const Collection& collection, const std::string& name) {
    const auto& members = collection.declared->members;
    const auto found = std::ranges::find_if(members, [&](const MemberRules& member) {
        return member.name == name || std::ranges::contains(member.former_names, name);
    });
    if (found == members.end()) return nullptr;
    return found->successor.empty() ? &*found : find_rules(collection, found->successor);
}

std::vector<std::string> list_column_members(const Collection& collection,
                                             const std::vector<Token>& columns) {
    std::set<const MemberRules*> named;
    for (const Token& column : columns) named.insert(find_column(collection, column.text));
    std::vector<std::string> names;
    for (const auto& member : collection.declared->members)
        if (named.contains(member.successor.empty() ? &member
                                                    : find_rules(collection, member.successor)))
            names.push_back(member.name);
    return names;
}

bool covers_member(const Collection& collection, const std::vector<Token>& columns,
                   const std::string& member) {
    if (columns.empty()) return true;
    const auto* column = find_column(collection, member);
    return std::ranges::any_of(
        columns, [&](const Token& name) { return find_column(collection, name.text) == column; });
}

bool is_unrestricted(const Right& right) { return right.columns.empty() && !right.condition; }

const Right* find_model_right(const Collection& collection, const std::string& verb) {
    const auto& declared = *collection.declared;
    const bool is_divided = !declared.updates.empty();
    for (const auto& right : is_divided&& verb == "update" ? declared.updates : declared.rights)
        if (right.verb == verb && (!is_divided || is_unrestricted(right))) return &right;
    return nullptr;
}

std::vector<Right> list_single_rights(const Declaration& declared) {
    auto rights = declared.updates;
    for (const auto& right : declared.rights)
        if (right.verb != "update" || declared.updates.empty()) rights.push_back(right);
    return rights;
}

bool has_steps(const Collection& collection, const std::string& member) {
    return std::ranges::any_of(collection.declared->updates, [&](const Right& right) {
        return right.step && covers_member(collection, right.columns, member);
    });
}

std::vector<StateColumn> list_state_columns(const Collection& collection, const File& file) {
    std::vector<StateColumn> columns;
    for (const auto& member : collection.declared->members) {
        if (!member.successor.empty() || !has_steps(collection, member.name)) continue;
        const auto& choices = find_field(collection.type, member.name)->type.limits->choices;
        StateColumn column{
            &member, member.value ? resolve_constant(*member.value, file).text : choices[0], {}};
        for (const auto& right : collection.declared->state_creators)
            if (covers_member(collection, right.columns, member.name))
                add_new_names(column.creators, right.roles);
        columns.push_back(std::move(column));
    }
    return columns;
}

std::set<std::string> list_powerful_roles(const File& file) {
    std::set<std::string> roles;
    for (const auto& function : file.functions)
        if (function.for_any_owner) roles.insert(function.roles.begin(), function.roles.end());
    for (const auto& collection : file.collections)
        for (const auto* right : list_read_rights(collection, file))
            roles.insert(right->roles.begin(), right->roles.end());
    return roles;
}

std::vector<const ReadRight*> list_read_rights(const Collection& collection, const File& file) {
    std::vector<const ReadRight*> rights;
    if (!collection.declared) return rights;
    for (const auto& right : collection.declared->reads) rights.push_back(&right);
    for (const auto& certificate : file.certificates)
        if (certificate.collection.text == collection.name)
            for (const auto& right : certificate.reads) rights.push_back(&right);
    return rights;
}

}  // namespace lang
