// SPDX-License-Identifier: Apache-2.0
// The parts that an admin has uploaded for a contract in parts (protocol version 4).  Each has a
// record of its own, and one further record counts them.  So no action reads them all.
#pragma once
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "contract/parts.hpp"
#include "ledger/actions.hpp"

namespace ledger {

// These limits are for one admin.
inline constexpr std::size_t kUploadedPartsMax = 4'096;
inline constexpr std::size_t kUploadedBytesMax = 64 << 20;
inline constexpr std::size_t kDiscardedPartsMax = 256;  // of one action

/// The record epochs/uploaded.WALLET.ID.
RecordKey uploaded_part_key(std::string_view admin, std::string_view id);

/// The record epochs/uploaded.WALLET.
struct UploadedTotals {
    std::size_t count = 0;
    std::size_t bytes = 0;
};
UploadedTotals read_uploaded_totals(const contract::RecordView& state, std::string_view admin);

struct UploadedPart {
    base::Json part;
    base::Time iat;
    std::size_t bytes = 0;  // of its record
};
/// Also finds an expired part.
std::optional<UploadedPart> find_uploaded_part(const contract::RecordView& state,
                                               std::string_view admin, std::string_view id);
/// Does nothing if there is no such part.
void delete_uploaded_part(std::string_view admin, std::string_view id, Overlay& changes);

/// `contract.upload` with the argument `part`.
base::RuleResult<void> store_uploaded_part(const base::Json& part, const TxContext& context,
                                           Overlay& changes);
/// `contract.discard` {parts, wallet}.
ProtocolAction::Apply discard_parts;

}  // namespace ledger
