// SPDX-License-Identifier: Apache-2.0
#include "ledger/contracts/ownership.hpp"
#include "base/loose_json.hpp"

namespace ledger {

RecordKey collection_owner_key(std::string_view collection) {
    return {kContractsCollection, "collection." + std::string{collection}};
}

std::optional<CollectionOwner> find_collection_owner(const contract::RecordView& state,
                                                     std::string_view collection) {
    const auto text = state.get(collection_owner_key(collection));
    if (!text) return std::nullopt;
    // A client passes what a node has told it.
    const auto record = *base::parse_json(*text);
    const auto is_set = [&](const char* flag) {
        return base::loose::member_or_null(record, flag) == base::Json{true};
    };
    return CollectionOwner{base::loose::text_or_empty(record, "contract"), is_set("shared"),
                           is_set("owned"), base::loose::text_or_empty(record, "part")};
}

void put_collection_owner(Overlay& changes, std::string_view collection,
                          const CollectionOwner& owner) {
    auto record = base::Json::object({{"contract", owner.contract},
                                      {"owned", owner.has_owned_records},
                                      {"shared", owner.is_shared}});
    if (!owner.part.empty()) record.set("part", owner.part);
    changes.put(collection_owner_key(collection), record);
}

CollectionAccess access_of(std::string_view contract, const std::optional<CollectionOwner>& owner) {
    if (owner ? owner->contract == contract : contract.empty()) return CollectionAccess::write;
    return !owner || owner->is_shared ? CollectionAccess::read : CollectionAccess::none;
}

}  // namespace ledger
