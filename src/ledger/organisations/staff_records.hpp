// SPDX-License-Identifier: Apache-2.0
// Changes of the records of staff that both admins and managers make.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "ledger/apply.hpp"
#include "ledger/organisations/organisation.hpp"

namespace ledger {

/// Makes the signer of a wallet token staff of the organisation, and returns its wallet.  The token
/// has a new key, the key of a wallet without an organisation, or that of a member of this staff. A
/// wallet that joins keeps only its network roles and, as a manager, the granted ones.  The caller
/// must write `organisation`.
base::RuleResult<base::WalletId> enlist(const base::Json& token, Organisation& organisation,
                                        Post post, const TxContext& context, Overlay& changes,
                                        ValidationCache& cache);

/// Records that the rights of the wallet rest on these appointments too.
void add_appointments(const base::WalletId& wallet, const std::vector<std::int64_t>& numbers,
                      Overlay& changes);

/// Refuses with `role_full`.  The caller must write `organisation`.
base::RuleResult<void> add_manager(Organisation& organisation, const base::WalletId& wallet);

/// Suspends the organisation and writes it.  Refuses with `has_network_role`, because the lists of
/// admins, miners and witnesses must contain only wallets that can act.
base::RuleResult<void> suspend(Organisation organisation, base::Height height, Overlay& changes);

}  // namespace ledger
