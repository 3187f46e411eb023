// SPDX-License-Identifier: Apache-2.0
#include "client/lists/collections.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "base/loose_json.hpp"
#include "base/nearest.hpp"
#include "base/percent.hpp"
#include "client/client.hpp"
#include "client/errors.hpp"
#include "contract/contract.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/registration.hpp"

namespace client {

using base::Json;

namespace {

std::optional<Json> find_state_record(const Node& node, const ledger::RecordKey& key) {
    return node.find("/v1/state/" + key.collection + '/' + base::percent_encode(key.key));
}

}  // namespace

const ListedCollection::Member* ListedCollection::find(const std::string& member) const {
    const auto found = std::ranges::find(members, member, &Member::name);
    return found == members.end() ? nullptr : &*found;
}

bool ListedCollection::has_private() const {
    return std::ranges::any_of(members, &Member::is_private);
}

registers::CellStates ListedCollection::read_states(const Json& item, const Json& record) const {
    auto states = registers::CellStates::read(item);
    for (const auto& [member, value] : base::loose::members_or_none(record)) {
        if (states.emptied.contains(member) || !registers::has_gap(&value)) continue;
        const bool is_private = find(member) != nullptr && find(member)->is_private;
        if (!states.has_gaps && (is_private || !registers::is_cleared(value)))
            states.missing[member] = registers::Cause::erased;
        else if (is_private && registers::is_cleared(value) && !states.missing.contains(member))
            states.emptied.insert(member);
    }
    return states;
}

std::vector<ListedCollection> request_collections(const Node& node) {
    const auto answer = node.get("/v1/collections");
    std::vector<ListedCollection> all;
    for (const Json& item : list_of(answer, "collections")) {
        all.push_back({text_of(item, "name"), number_of(item, "count"), flag_of(item, "protocol")});
        for (const Json& member : list_of(item, "members"))
            all.back().members.push_back({text_of(member, "name"), flag_of(member, "private")});
        if (item.find("derived"))
            for (const Json& column : list_of(item, "derived"))
                all.back().derived.push_back({text_of(column, "name"), flag_of(column, "private")});
    }
    return all;
}

ListedCollection request_collection(const Node& node, const std::string& name) {
    std::vector<std::string> known;
    for (auto& collection : request_collections(node)) {
        if (collection.name == name) return std::move(collection);
        known.push_back(collection.name);
    }
    if (contract::is_protocol_collection(name)) return {name, 0, true};
    throw RefusedError{"There is no collection called " + name + '.' +
                       suggest_listed_name(name, known)};
}

Json request_collection_entry(const Node& node, const std::string& name) {
    const auto owner = find_state_record(node, ledger::collection_owner_key(name));
    if (!owner || !owner->find("contract")) return {};
    const auto contract =
        find_state_record(node, ledger::contract_key(text_of(*owner, "contract")));
    return registers::find_collection_entry(contract.value_or(Json{}), name);
}

std::string suggest_listed_name(const std::string& typed, const std::vector<std::string>& known) {
    if (const auto meant = base::closest_match(typed, known); !meant.empty())
        return " Did you mean " + meant + '?';
    std::string text;
    for (const auto& name : known) text += (text.empty() ? " Use one of these: " : ", ") + name;
    return text.empty() ? text : text + '.';
}

}  // namespace client
