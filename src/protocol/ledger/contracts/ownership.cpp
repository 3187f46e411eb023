// SPDX-License-Identifier: Apache-2.0
#include "ledger/contracts/ownership.hpp"

namespace ledger {

RecordKey collection_owner_key(std::string_view collection) {
    return {kContractsCollection, "collection." + std::string{collection}};
}

std::optional<CollectionOwner> find_collection_owner(const contract::RecordView& state,
                                                     std::string_view collection) {
    const auto text = state.get(collection_owner_key(collection));
    if (!text) return std::nullopt;
    const auto record = *base::parse_json(*text);
    return CollectionOwner{*record.find("contract")->string(), *record.find("shared")->boolean(),
                           *record.find("owned")->boolean()};
}

void put_collection_owner(Overlay& changes, std::string_view collection,
                          const CollectionOwner& owner) {
    changes.put(collection_owner_key(collection),
                base::Json::object({{"contract", owner.contract},
                                    {"owned", owner.has_owned_records},
                                    {"shared", owner.is_shared}}));
}

CollectionAccess access_of(std::string_view contract, const std::optional<CollectionOwner>& owner) {
    if (owner ? owner->contract == contract : contract.empty()) return CollectionAccess::write;
    return !owner || owner->is_shared ? CollectionAccess::read : CollectionAccess::none;
}

}  // namespace ledger
