// SPDX-License-Identifier: Apache-2.0
// Which contract owns a collection (protocol version 2).
//
// Programs of version 1 expect only functions in the collection `functions`, and verifiers know no
// further collection of the protocol.  So the records about contracts are in `epochs`, which
// version 1 reserves and leaves empty.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "ledger/state.hpp"

namespace ledger {

inline constexpr const char* kContractsCollection = "epochs";

/// The record epochs/collection.NAME.
struct CollectionOwner {
    std::string contract;
    bool is_shared = false;          // other contracts may read it
    bool has_owned_records = false;  // each record belongs to an organisation
    std::string part = {};           // the id of the part that describes it now, if there is one
};

RecordKey collection_owner_key(std::string_view collection);
std::optional<CollectionOwner> find_collection_owner(const contract::RecordView& state,
                                                     std::string_view collection);
void put_collection_owner(Overlay& changes, std::string_view collection,
                          const CollectionOwner& owner);

enum class CollectionAccess : std::uint8_t { none, read, write };
/// What a function may do with a collection.  `contract` is that of the function, or empty.
CollectionAccess access_of(std::string_view contract, const std::optional<CollectionOwner>& owner);

}  // namespace ledger
