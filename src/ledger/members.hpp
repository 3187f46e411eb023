// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "ledger/apply.hpp"

namespace ledger {

// Registration of wallets.
//
// The id of a wallet is the thumbprint of its first key.  It never changes, so roles, votes,
// ownership and `seq` remain when the wallet replaces its key.  Records are never deleted: the
// record of a revoked wallet remains, and so does a record for each key that was ever registered.

/// Writes the records wallets/ID and keys/ID.  Refuses with `role_full`.  Requires: the key was
/// never registered.
base::RuleResult<void> add_wallet(Overlay& changes, const jose::PublicKey& key, std::string name,
                                  const std::vector<std::string>& roles);

/// Returns the wallet with this id.  Refuses with `no_such_wallet`, including when the wallet is
/// revoked.
base::RuleResult<Wallet> find_active_wallet(const contract::RecordView& state,
                                            const base::Json& id);

/// Actions of the protocol: see ProtocolAction::Apply.
base::RuleResult<void> register_wallet(const base::Json& arguments, const TxContext& context,
                                       Overlay& changes, ValidationCache& cache);
base::RuleResult<void> revoke_wallet(const base::Json& arguments, const TxContext& context,
                                     Overlay& changes, ValidationCache& cache);
base::RuleResult<void> restore_wallet(const base::Json& arguments, const TxContext& context,
                                      Overlay& changes, ValidationCache& cache);
base::RuleResult<void> set_roles(const base::Json& arguments, const TxContext& context,
                                 Overlay& changes, ValidationCache& cache);
base::RuleResult<void> set_key(const base::Json& arguments, const TxContext& context,
                               Overlay& changes, ValidationCache& cache);

/// Removes the role `witness` from a wallet that has it.  Refuses with `last_of_role`.
base::RuleResult<void> remove_witness_role(const Wallet& wallet, Overlay& changes);

/// The record roles/ROLE for the role `admin`, `miner` or `witness`: the wallets that have the role
/// and are not revoked, sorted by id.
std::vector<base::WalletId> wallets_with_role(const contract::RecordView& state,
                                              std::string_view role);

}  // namespace ledger
