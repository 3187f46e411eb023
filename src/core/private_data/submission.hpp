// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <span>

#include "contract/disclosure.hpp"
#include "ledger/apply.hpp"
#include "ledger/private_values/digest_index.hpp"

namespace private_data {

/// Checks what a client has sent with a transaction.  `written` contains the values that the
/// transaction writes into records.  Refuses with `bad_disclosure`, `bad_arguments` or
/// `missing_disclosure`.  These are no consensus rules, because other nodes see only the token.
base::RuleResult<void> check_submission(const ledger::Transaction& tx,
                                        std::span<const contract::Disclosure> disclosures,
                                        const ledger::DigestIndex& written,
                                        const ledger::State& state, ledger::ValidationCache& cache);

/// Refuses with `wrong_organisation` if the private values of a call are restricted to
/// organisations and the node's wallet, which may be null, belongs to none of them.  Refuses with
/// `no_such_organisation` if the call names an unknown one.
base::RuleResult<void> check_receiver(const base::Json& action, const contract::Function& function,
                                      const ledger::Wallet& sender, const ledger::Wallet* node,
                                      const ledger::State& state);

}  // namespace private_data
