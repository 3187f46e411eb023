// SPDX-License-Identifier: Apache-2.0
#include "ledger/contracts/records.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "base/loose_json.hpp"
#include "contract/parts.hpp"
#include "ledger/contracts/ownership.hpp"
#include "ledger/contracts/part_uploads.hpp"
#include "ledger/members.hpp"

namespace ledger {

using base::Json;

namespace {

/// A client passes what a node has told it, which can be any JSON.
std::optional<Json> find_parsed_record(const contract::RecordView& state, const RecordKey& key) {
    const auto text = state.get(key);
    return text && text->starts_with('{') ? std::optional{*base::parse_json(*text)} : std::nullopt;
}

}  // namespace

RecordKey contract_key(std::string_view name) {
    return {kContractsCollection, "contract." + std::string{name}};
}

// The key begins like that of a contract, so the record has a trail, and statements show it.
RecordKey description_part_key(std::string_view id) {
    return {kContractsCollection, "contract.part." + std::string{id}};
}

RecordKey source_key(std::string_view id) {
    return {kContractsCollection, "source." + std::string{id}};
}

RecordKey source_part_key(std::string_view id) {
    return {kContractsCollection, "source_part." + std::string{id}};
}

std::optional<Json> find_contract_record(const contract::RecordView& state, std::string_view name) {
    return contract::is_name(name) ? find_parsed_record(state, contract_key(name)) : std::nullopt;
}

std::optional<Json> find_contract(const contract::RecordView& state, std::string_view name) {
    auto record = find_contract_record(state, name);
    return record ? std::optional{join_contract(std::move(*record), state)} : std::nullopt;
}

Json join_contract(Json contract, const contract::RecordView& state) {
    if (!contract::has_parts(contract) || contract.find("collections") != nullptr) return contract;
    auto ids = base::loose::list_texts(contract, "parts");
    ids.resize(std::min(ids.size(), contract::kDescriptionPartsMax));
    std::set<std::string> seen;
    std::vector<Json> parts;
    for (const auto& id : ids)
        if (auto part = seen.insert(id).second ? find_part(state, id) : std::nullopt)
            parts.push_back(std::move(*part));
    return contract::join_parts(std::move(contract), parts);
}

std::optional<Json> find_part(const contract::RecordView& state, std::string_view id) {
    if (!base::hash_from_hex(id)) return std::nullopt;
    if (auto part = find_parsed_record(state, description_part_key(id))) {
        part->erase("height");
        return part;
    }
    if (auto part = find_parsed_record(state, source_part_key(id))) return part;
    for (const auto& admin : wallets_with_role(state, "admin"))
        if (auto upload = find_uploaded_part(state, base::text(admin), id))
            return std::move(upload->part);
    return std::nullopt;
}

std::optional<std::string> find_contract_source(const contract::RecordView& state,
                                                std::string_view id) {
    const auto record =
        base::hash_from_hex(id) ? find_parsed_record(state, source_key(id)) : std::nullopt;
    if (!record) return std::nullopt;
    auto source = base::loose::text_or_empty(*record, "source");
    for (const auto& part : base::loose::list_texts(*record, "parts"))
        source += base::loose::text_or_empty(
            find_parsed_record(state, source_part_key(part)).value_or(Json{}), "source");
    return source;
}

}  // namespace ledger
