// SPDX-License-Identifier: Apache-2.0
#include "registers/derived/listed_columns.hpp"

#include <algorithm>
#include <cstddef>
#include <ranges>

#include "base/loose_json.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/registration.hpp"

namespace registers {

namespace loose = base::loose;
using base::Json;

ListedColumns ListedColumns::parse(const Json& entry) {
    constexpr std::size_t kListedMax = 256;  // more than the compiler allows
    ListedColumns listed{CollectionDescription::parse(entry)};
    auto& members = listed.description.members;
    if (!listed.description.is_declared) return listed;
    for (const Json& column : loose::items_or_none(loose::member_or_null(entry, "derived")) |
                                  std::views::take(kListedMax)) {
        const auto name = loose::text_or_empty(column, "name");
        auto type = read_member_type(loose::member_or_null(column, "schema"));
        type.is_private = column.find("private") != nullptr;
        if (name.empty() || !listed.description.types.emplace(name, type).second) continue;
        const auto after = std::ranges::find(members, loose::text_or_empty(column, "after"));
        members.insert(after == members.end() ? members.begin() : after + 1, name);
        listed.derived.push_back(name);
    }
    return listed;
}

ListedColumns ListedColumns::find(const ledger::State& state, const std::string& collection) {
    return parse(find_collection_entry(find_owning_contract(state, collection), collection));
}

Json find_owning_contract(const ledger::State& state, const std::string& collection) {
    if (!contract::is_name(collection)) return {};
    const auto owner = ledger::find_collection_owner(state, collection);
    return owner ? ledger::find_contract(state, owner->contract).value_or(Json{}) : Json{};
}

}  // namespace registers
