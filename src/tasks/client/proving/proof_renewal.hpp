// SPDX-License-Identifier: Apache-2.0
// Makes the payload of a new proof from the facts of an old one.
#pragma once
#include <optional>
#include <string>
#include <string_view>

#include "base/json.hpp"
#include "chain/proof_token.hpp"
#include "client/node.hpp"
#include "client/proofs.hpp"
#include "ledger/vote.hpp"

namespace client {

/// Throws RefusedError, which names the file, if the bytes are not a valid proof.
SignedProof read_proof(const std::string& file, std::string_view bytes);

/// Returns what a new proof of the same facts must be about.
ProofSubject subject_of(const chain::CheckedProof& proof);

/// The node may no longer have the state of the block, or an index of its transactions.  So the
/// facts come from the old proof, and the node only proves that their block is final.
base::Json request_renewal(const Node& node, const chain::CheckedProof& old,
                           const std::optional<ledger::Checkpoint>& pin);

}  // namespace client
