// SPDX-License-Identifier: Apache-2.0
// Changes of the records of staff that both admins and managers make.
#pragma once
#include <cstdint>
#include <string>
#include <vector>

#include "ledger/apply.hpp"
#include "ledger/organisations/organisation.hpp"

namespace ledger {

/// Returns true if the block has the safeguards of protocol version 3.
bool has_safeguards(const TxContext& context);

/// Returns the signer of a wallet token for this post, and registers it if its key is new.  It has
/// no organisation, or is staff of this one.  A token with `held_subject` marks its record.
base::RuleResult<Wallet> register_applicant(const base::Json& token,
                                            const Organisation& organisation, Post post,
                                            const TxContext& context, Overlay& changes,
                                            ValidationCache& cache);
/// Makes the wallet staff of the organisation, unless it is.  A wallet that joins keeps only its
/// network roles and, as a manager, the granted ones.  The caller must write `organisation`.
base::RuleResult<void> join_staff(const Wallet& wallet, Organisation& organisation, Post post,
                                  Overlay& changes);
/// Does both, and returns the id of the wallet.
base::RuleResult<base::WalletId> enlist(const base::Json& token, Organisation& organisation,
                                        Post post, const TxContext& context, Overlay& changes,
                                        ValidationCache& cache);

/// Records that the rights of the wallet rest on these appointments too.
void add_appointments(const base::WalletId& wallet, const std::vector<std::int64_t>& numbers,
                      Overlay& changes);

/// Refuses with `role_full`.  The caller must write `organisation`.
base::RuleResult<void> add_manager(Organisation& organisation, const base::WalletId& wallet);

/// Takes `admin`, `miner` and `witness` from all staff.  Refuses with `last_of_role`.
base::RuleResult<void> take_network_roles(const std::string& organisation, Overlay& changes);

/// Suspends the organisation, cancels the appointments that wait, and writes it.  Refuses with
/// `has_network_role`, because the lists of admins, miners and witnesses must contain only wallets
/// that can act.
base::RuleResult<void> suspend(Organisation organisation, base::Height height, Overlay& changes);

}  // namespace ledger
