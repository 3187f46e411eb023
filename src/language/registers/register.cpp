// SPDX-License-Identifier: Apache-2.0
#include "registers/register.hpp"

#include <algorithm>

namespace registers {

const Table* Register::find_table(std::string_view collection) const {
    const auto found = std::ranges::find(tables, collection, &Table::name);
    return found == tables.end() ? nullptr : &*found;
}

const Table& Register::table(std::string_view collection) const {
    static const Table kUndescribed;
    // The counts behind `unique` and `ref` stay hidden if a later version needs none.
    static const Table kFormerIndex{.is_hidden = true};
    if (const auto* found = find_table(collection)) return *found;
    return !name.empty() && collection == name_index() ? kFormerIndex : kUndescribed;
}

const Action& Register::action(std::string_view function) const {
    static const Action kUndescribed;
    const auto found = std::ranges::find(actions, function, &Action::name);
    return found == actions.end() ? kUndescribed : *found;
}

const Action* Register::find_action(std::string_view collection, Verb verb) const {
    const auto found = std::ranges::find_if(actions, [&](const Action& one) {
        return one.verb == verb && one.collection == collection;
    });
    return found == actions.end() ? nullptr : &*found;
}

const View* Register::find_view(std::string_view collection, std::string_view view) const {
    const auto found = std::ranges::find_if(
        views, [&](const View& one) { return one.collection == collection && one.name == view; });
    return found == views.end() ? nullptr : &*found;
}

std::set<std::string> Register::list_reading_roles() const {
    std::set<std::string> roles;
    for (const auto& one : tables)
        for (const auto& right : one.rights.reads)
            roles.insert(right.roles.begin(), right.roles.end());
    return roles;
}

TableColumn Register::follow_path(const std::string& collection, const std::string& path) const {
    const auto dot = path.find('.');
    if (dot == std::string::npos) return {collection, path};
    return {table(collection).type_of(path.substr(0, dot)).target, path.substr(dot + 1)};
}

std::string Register::find_present_path(const std::string& collection,
                                        const std::string& path) const {
    const auto dot = path.find('.');
    auto first = table(collection).lineage.find_column(path.substr(0, dot));
    if (dot == std::string::npos) return first;
    const auto& target = table(table(collection).type_of(first).target);
    return first + '.' + target.lineage.find_column(path.substr(dot + 1));
}

SharedTable share_table(const SharedRegister& owner, std::string_view collection) {
    return {owner, &owner->table(collection)};
}

SharedRegister find_describing(const Registers& all, std::string_view collection) {
    SharedRegister found;
    for (const auto& one : all)
        if (one->find_table(collection) != nullptr && (!found || found->is_retired)) found = one;
    return found ? found : std::make_shared<const Register>();
}

}  // namespace registers
