// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "chain/proof_token.hpp"
#include "client/client.hpp"
#include "client/node.hpp"
#include "contract/disclosure.hpp"

namespace client {

/// Reads HEIGHT.ID, as a network publishes it with `jotchain network pin`.  Throws UsageError.
ledger::Checkpoint parse_pin(const std::string& text);
/// Writes HEIGHT.ID.
std::string pin_text(const ledger::Checkpoint& pin);

/// Returns the id of the node's network and its last final block, unless that is block 0.
chain::NetworkTrust get_trust(const Node& node);

/// `students/S001`
std::string record_name(const ledger::RecordKey& key);
/// The path of an endpoint that ends with `/{collection}/{key}`.
std::string record_path(const std::string& endpoint, const ledger::RecordKey& key);

/// What a proof is about: either records or a transaction.
struct ProofSubject {
    std::vector<ledger::RecordKey> records;
    std::string at = "final";  // for records: height of the block, or `final`
    std::string transaction;   // id
};

/// Returns the payload of a proof without its signer.  The proof begins with the pinned block, or
/// with block 0.
base::Json request_proof(const Node& node, const ProofSubject& subject,
                         const std::optional<ledger::Checkpoint>& pin);

struct SignedProof {
    std::string token;
    chain::CheckedProof content;
    std::vector<contract::Disclosure> disclosures = {};
};
/// Signs the result of `request_proof` with the wallet.  Throws RefusedError if it is not a valid
/// proof of what was requested: the node may belong to somebody else.
SignedProof sign_proof(jose::Signer& signer, const base::Json& payload, const ProofSubject& subject,
                       const std::optional<ledger::Checkpoint>& pin, base::Time now);

}  // namespace client
