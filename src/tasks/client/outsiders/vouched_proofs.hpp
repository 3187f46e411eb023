// SPDX-License-Identifier: Apache-2.0
// Adds vouchers to the payload of a proof, before it is signed.
#pragma once
#include "client/node.hpp"
#include "client/proofs.hpp"
#include "vouchers/voucher.hpp"

namespace client {

/// Returns the block that the facts are about.  Throws RefusedError.
ledger::Checkpoint block_of_payload(const base::Json& payload);
/// Returns the member `vouchers` of a valid proof token, or an empty list.
base::Json vouchers_of(std::string_view token);

/// The chain gains blocks without transactions, for which a node asks no outsider.  So this returns
/// the payload for the earliest block that is the last of an outsider and has the same records, or
/// else `payload` itself.
base::Json move_to_vouched_block(const Node& node, ProofSubject subject,
                                 const std::optional<ledger::Checkpoint>& pin, base::Json payload);

/// Adds those of the node to the vouchers that the payload has.  Returns false if it still has
/// none. Throws RefusedError if one is not valid.
bool add_vouchers(const Node& node, base::Json& payload);

inline constexpr const char* kVouchersHelp = "add the time stamps and cosignatures of outsiders";

/// Warns of each outsider of the node that fails.  Throws RefusedError if there are no vouchers.
void report_vouchers(const Node& node, const base::Json& payload);

}  // namespace client
