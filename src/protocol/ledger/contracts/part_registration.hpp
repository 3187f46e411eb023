// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "ledger/contracts/contract_change.hpp"
#include "ledger/functions.hpp"

namespace ledger {

/// Takes the steps 3 to 9 of SPEC, "Registering parts".  Requires: the token is valid, and has
/// parts.
base::RuleResult<void> register_parts(const SignedPayload& token, ContractChange& change,
                                      const TxContext& context, Overlay& changes);

}  // namespace ledger
