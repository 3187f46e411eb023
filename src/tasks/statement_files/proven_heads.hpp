// SPDX-License-Identifier: Apache-2.0
// Reads the heads of trails from valid proofs.
#pragma once
#include <string>
#include <vector>

#include "chain/proof_token.hpp"
#include "ledger/trails/head.hpp"
#include "statements/findings.hpp"

namespace statement_files {

/// Returns the records that the proof of a statement about these trails must have.
std::vector<ledger::RecordKey> list_proven_records(const std::vector<std::string>& trails);

/// Returns those heads of the trails that the records of the proof, or its receipt, have.
ledger::TrailHeads find_heads(const chain::CheckedProof& proof,
                              const std::vector<std::string>& trails);

/// Throws statements::Refusal unless the proof has all of `list_proven_records`.
statements::Proven read_proven(const chain::CheckedProof& proof,
                               const std::vector<std::string>& trails);

}  // namespace statement_files
