// SPDX-License-Identifier: Apache-2.0
// The records of a proof, and what a node says about them.
#pragma once
#include <cstdint>
#include <map>
#include <string>

#include "chain/proof_token.hpp"
#include "client/node.hpp"

namespace client {

/// The records of a proof by name.  Empty if the proof shows the result of a transaction.
///
/// Anyone can prove that a record with a strange key does not exist.
std::map<std::string, const chain::RecordProof*> records_of(const chain::Proof& proof);

/// Asks a node for the newest version of the record after block `height`.  Returns null if the
/// record has not changed since.
base::Json find_newer_version(const Node& node, const ledger::RecordKey& key, std::int64_t height);

/// A forged trust file can lead to a forged block.  Returns the name of a record of which the node
/// knows another value in this block, "the block id", or an empty text.
std::string find_contradiction(const Node& node, const chain::CheckedProof& proof);

}  // namespace client
