// SPDX-License-Identifier: Apache-2.0
// What a new proof shows: its records, and the private values that its holder chooses.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "client/proofs.hpp"
#include "jose/jws.hpp"

namespace client {

/// The records in the payload of a proof, by name.  Those that do not exist have no value.
std::map<std::string, const base::Json*> proven_values(const base::Json& payload);

/// Compares the records with those of the node's last block, which may not be final yet.
///
/// A new record is not in the last final block.  A proof would be correct, but it would say that
/// the record does not exist.  So this throws RefusedError then.
void check_newest(const Node& node, const ProofSubject& subject, const base::Json& payload);

/// Adds the private values that `disclose` names as MEMBER or COLLECTION/KEY/MEMBER.  Throws
/// UsageError if the records have no such value, and RefusedError if the node lacks it.
void append_disclosures(const Node& node, const std::vector<std::string>& disclose,
                        jose::Signer& signer, SignedProof& proof);

}  // namespace client
