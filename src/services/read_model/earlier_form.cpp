// SPDX-License-Identifier: Apache-2.0
#include "read_model/earlier_form.hpp"

#include <algorithm>
#include <ranges>
#include <vector>

#include "base/loose_json.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/registration.hpp"
#include "registers/table.hpp"

namespace read_model {

namespace loose = base::loose;
using base::Json;

namespace {

/// Returns the entries of a collection in its contract, from the newest to that of this height.
std::vector<Json> read_entries_since(Database& database, const ledger::RecordKey& contract,
                                     const std::string& name, base::Height at) {
    std::vector<Json> entries;
    auto row = database.query(
        "SELECT height, value FROM history WHERE collection = ? AND key = ? ORDER BY position DESC",
        {contract.collection, contract.key});
    while (row.next()) {
        entries.push_back(registers::find_collection_entry(parse_members(row.view(1)), name));
        if (row.integer(0) <= at.value) break;
    }
    return entries;
}

std::string follow_member(std::string name, const std::vector<Json>& entries) {
    for (const Json& entry : entries | std::views::reverse) {
        for (const auto& [member, former] : loose::members_or_none(entry, "was"))
            if (std::ranges::count(loose::items_or_none(former), Json{name}) > 0) name = member;
        if (const auto* successor = loose::part_or_null(entry, {"replaced", name}).string())
            name = *successor;
    }
    return name;
}

}  // namespace

EarlierForm::EarlierForm(const Collection& collection, const std::string& name,
                         const ledger::State& state, base::Height at)
    : now_{collection.description} {
    auto& database = collection.database;
    if (now_.removed.empty() &&
        read_collection_entry(database, collection.id).find("replaced") == nullptr)
        return;
    const auto owner = ledger::find_collection_owner(state, name);
    if (!owner) return;
    const auto entries =
        read_entries_since(database, ledger::contract_key(owner->contract), name, at);
    if (entries.empty()) return;
    then_ = registers::Table::parse(entries.back());
    auto members = then_.members;
    std::ranges::stable_partition(members, [&](const std::string& member) {
        return loose::part_or_null(entries.back(), {"replaced", member}).is_null();
    });
    for (const auto& member : members)
        if (const auto present = follow_member(member, entries);
            present != now_.current_name(member) && now_.types.contains(present))
            old_members_.emplace(present, member);
    // A column that was added later shows its default, also after its type has changed.
    for (const Json& entry : entries | std::views::reverse)
        for (const auto& [member, value] : loose::members_or_none(entry, "defaults"))
            if (const auto present = follow_member(member, entries);
                present != now_.current_name(member) && now_.types.contains(present) &&
                !old_members_.contains(present)) {
                then_.defaults.emplace(member, value);
                old_members_.emplace(present, member);
            }
}

Json EarlierForm::show(const Json& stored) const {
    auto shown = now_.current_form(stored);
    const auto earlier = then_.current_form(stored);
    for (const auto& [member, old] : old_members_)
        if (const Json* value = earlier.find(old);
            value != nullptr && shown.find(member) == nullptr)
            shown.set(member,
                      registers::read_in_type(*value, now_.type_of(member)).value_or(*value));
    return shown;
}

registers::ErasedNames EarlierForm::show(registers::ErasedNames erased) const {
    for (const auto& [member, old] : old_members_)
        if (registers::names_column(then_, erased, old)) erased.insert(member);
    return erased;
}

}  // namespace read_model
