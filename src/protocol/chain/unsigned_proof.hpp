// SPDX-License-Identifier: Apache-2.0
// Proofs between nodes.  They need no signer, because the receiver checks all that they say.
#pragma once
#include "chain/proof_token.hpp"

namespace chain {

/// Reads what `to_json` writes.  Checks only the form.
base::RuleResult<Proof> read_unsigned_proof(const base::Json& json);
/// Does all checks of `check_proof` except that of the signer.  `iss` and `iat` stay empty.
base::RuleResult<CheckedProof> check_unsigned_proof(Proof proof, jose::Verifier& verifier);

}  // namespace chain
