// SPDX-License-Identifier: Apache-2.0
#include "api/events/block_subjects.hpp"

#include <string_view>

#include "base/loose_json.hpp"
#include "registers/catalog.hpp"

namespace api {

using base::Json;

namespace {

/// Returns null for a record that does not exist.
Json read_present_form(const std::optional<std::string_view>& text, const registers::Table& table) {
    return text ? table.present_form(base::parse_json(*text).value_or(Json{})) : Json{};
}

/// Returns an empty text unless the path is that of a public reference.
std::string find_public_target(const registers::Table& table, const std::string& path) {
    const auto& type = table.type_of(path);
    if (type.is_private) return {};
    return type.is(registers::kWalletType) ? "wallets" : table.find_target(path);
}

void add_referred(const registers::Table& table, const std::string& path, const Json& value,
                  BlockSubjects::Names& found) {
    if (const auto* key = value.string()) {
        if (const auto target = find_public_target(table, path); !target.empty())
            found.insert(target + '/' + *key);
    } else if (const auto* items = value.array()) {
        for (const auto& item : *items) add_referred(table, path, item, found);
    } else if (const auto* members = value.members()) {
        for (const auto& [name, member] : *members)
            add_referred(table, path.empty() ? name : path + '.' + name, member, found);
    }
}

Json::Array find_matches(const BlockSubjects::Names& found, const BlockSubjects::Names& wanted,
                         char separator) {
    Json::Array matches;
    for (const auto& name : wanted)
        if (found.contains(name) || found.contains(name.substr(0, name.find(separator) + 1)))
            matches.emplace_back(name);
    return matches;
}

}  // namespace

BlockSubjects::BlockSubjects(const std::vector<const Change*>& changes,
                             const std::optional<ledger::State>& before, const ledger::State& tip) {
    std::map<ledger::RecordKey, const Change*> earlier;
    std::map<std::string, registers::SharedTable> tables;
    for (const auto* change : changes) {
        const auto& key = change->first;
        auto& table = tables[key.collection];
        if (table == nullptr) table = registers::find_table(tip, key.collection);
        std::optional<Json> old;
        if (const auto* last = std::exchange(earlier[key], change))
            old = read_present_form(last->second, *table);
        else if (before)
            old = read_present_form(before->get(key), *table);
        add(*change, old, *table);
    }
}

void BlockSubjects::add(const Change& change, const std::optional<Json>& before,
                        const registers::Table& table) {
    const auto& [key, text] = change;
    const auto after = read_present_form(text, table);
    auto& referred = referred_[&change];
    referred.insert(key.collection + '/' + key.key);
    add_referred(table, "", after, referred);
    changed_.insert(key.collection);
    if (!before) {
        changed_.insert(key.collection + '.');
        for (const auto* column : table.list_with_parts())
            if (const auto target = find_public_target(table, column->path); !target.empty())
                referred.insert(target + '/');
        return;
    }
    add_referred(table, "", *before, referred);
    for (const Json* version : {&*before, &after}) {
        if (version->members() == nullptr) continue;
        for (const auto& [name, value] : *version->members())
            if (base::loose::member_or_null(*before, name) !=
                base::loose::member_or_null(after, name))
                changed_.insert(key.collection + '.' + name);
    }
}

Json::Array BlockSubjects::find_referred(const Change& change, const Names& wanted) const {
    return find_matches(referred_.at(&change), wanted, '/');
}

Json::Array BlockSubjects::find_changed(const Names& wanted) const {
    return find_matches(changed_, wanted, '.');
}

}  // namespace api
