// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <string_view>
#include <vector>

#include "contract/role_limit.hpp"
#include "ledger/apply.hpp"
#include "ledger/limits.hpp"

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

/// What a valid `wallet+jwt` registers.
struct Registration {
    jose::PublicKey key;
    std::string name;
    bool has_other_subject = false;
};
/// `subject` is the member `sub` that the token must have, or empty if it must have none.  It can
/// have `other_subject` instead, unless that is empty.
base::RuleResult<Registration> check_wallet_token(const base::Json& token,
                                                  const std::string& subject,
                                                  const TxContext& context, ValidationCache& cache,
                                                  const std::string& other_subject = {});
/// Returns the limit for a wallet, and for a list in an action, that applies in this block.
contract::RoleLimit find_role_limit(const TxContext& context);
/// Refuses with `bad_role`.
base::RuleResult<std::vector<std::string>> parse_roles(const base::Json& value,
                                                       contract::RoleLimit limit);
/// Refuses with `bad_role`, and says what the limit is.
base::RuleResult<void> check_role_count(const std::vector<std::string>& roles,
                                        contract::RoleLimit limit);
/// Sets one member of the record of a wallet.  Null removes it.
void set_wallet_member(const base::WalletId& id, const char* name, const base::Json& value,
                       Overlay& changes);

/// Returns the wallet with this id, even if it is revoked.
base::RuleResult<Wallet> find_any_wallet(const contract::RecordView& state, const base::Json& id);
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

/// Removes a role from a wallet that has it.  Refuses with `last_of_role`.
base::RuleResult<void> remove_role(const Wallet& wallet, std::string_view role, Overlay& changes);

/// The record roles/ROLE for the role `admin`, `miner` or `witness`: the wallets that have the role
/// and are not revoked, sorted by id.
std::vector<base::WalletId> wallets_with_role(const contract::RecordView& state,
                                              std::string_view role);

}  // namespace ledger
