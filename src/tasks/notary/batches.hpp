// SPDX-License-Identifier: Apache-2.0
// Records batches with the contract `notary`.  The functions throw RefusedError.
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "client/node.hpp"
#include "jose/jws.hpp"
#include "notary/notary_proof.hpp"

namespace notary {

inline constexpr const char* kNotaryTemplate = "notary";

/// Returns a batch without files for this wallet.  Refuses if the network lacks the contract.
UnfinishedBatch begin_batch(const client::Node& node, const jose::PublicKey& key);

struct FinishedBatch {
    NotaryProof proof;
    Notarisation notarisation;
};

/// Records the batch, waits until the record is final, and proves it.  A second call for the same
/// batch keeps the first record.
FinishedBatch finish_batch(const client::Node& node, jose::Signer& signer,
                           const UnfinishedBatch& batch);

}  // namespace notary
