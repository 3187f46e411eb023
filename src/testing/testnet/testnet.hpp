// SPDX-License-Identifier: Apache-2.0
// Networks in memory with real signatures and proof of work.  The simulator, the test vectors and
// the tests of other modules create their chains with these functions.  Nodes do not use them.
#pragma once
#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/json.hpp"
#include "chain/chain.hpp"
#include "chain/draft.hpp"
#include "chain/genesis.hpp"
#include "jose/jws.hpp"
#include "ledger/organisations/organisation.hpp"
#include "ledger/tx.hpp"
#include "ledger/vote.hpp"

namespace testnet {

inline constexpr std::int64_t kStart = 1'700'000'000;  // time of block 0
inline constexpr std::int64_t kTxSeconds = 600;        // for which a transaction is valid

std::string sign_tx(jose::Signer& signer, const ledger::TxFields& fields);
/// Signs the token with which a wallet asks to be registered.  `network` is null for a wallet that
/// block 2 registers.
std::string sign_wallet(jose::Signer& signer, std::string_view name, const base::NetworkId* network,
                        base::Time iat, base::Time exp);
/// Returns the action that gives a wallet this key.  It is valid for 30 days from `iat` on.
base::Json set_key(const base::WalletId& wallet, jose::Signer& new_key,
                   const base::NetworkId& network, base::Time iat);
/// Signs the token with which a wallet agrees to be staff.  It is valid for 30 days from `iat` on.
std::string sign_staff(jose::Signer& signer, std::string_view name, std::string_view organisation,
                       const base::NetworkId& network, base::Time iat,
                       ledger::Post post = ledger::Post::staff);
/// The same for any member `sub`.
std::string sign_consent(jose::Signer& signer, std::string_view name, const std::string& subject,
                         const base::NetworkId& network, base::Time iat);
/// The actions that register a contract.  Each upload fits into a transaction.
struct ContractActions {
    std::vector<base::Json> uploads;
    base::Json registration;
};
/// `payload` is that of the contract token without `functions`, `iat` and `source`.
ContractActions sign_contract(jose::Signer& admin, base::Json payload, const std::string& source,
                              const std::vector<base::Json>& functions);
/// Signs a function and returns the action that registers it.
base::Json register_function(jose::Signer& author, const base::Json& payload);
/// Returns the action that changes the roles of a wallet to these.
base::Json set_roles(const ledger::State& state, const base::WalletId& wallet,
                     const std::set<std::string>& roles);
std::string sign_vote(jose::Signer& witness, const base::NetworkId& network,
                      const ledger::Checkpoint& source, const ledger::Checkpoint& target,
                      const base::Hash& finality);
/// Votes for `target` as an honest witness does.
std::string sign_vote(jose::Signer& witness, const chain::ValidBlock& target);

/// Finds a nonce for the header and signs the block token.  Tests of wrong blocks can pass a signer
/// that does not have the key `miner`, and `has_work` = false for a nonce that does not meet the
/// difficulty.
std::string make_block_token(const chain::Header& header, const base::KeyId& miner,
                             jose::Signer& signer, bool has_work = true, bool is_follow_up = false);
/// Finds a nonce for the draft and signs it.
chain::Block make_block(const chain::Draft& draft, jose::Signer& signer);
/// Makes block 0 and validates it.  Requires: `founder` has the key `options.founder`.
chain::ValidBlockPtr make_genesis(const chain::GenesisOptions& options, jose::Signer& founder,
                                  ledger::ValidationCache& cache);
/// Mines the next block of a chain.  Requires: the block with these entries is valid.
void mine(chain::Chain& chain, const std::vector<std::string>& entries, base::Time time,
          jose::Signer& miner, ledger::ValidationCache& cache);

/// A wallet that block 2 registers.
struct Wallet {
    jose::Signer* signer = nullptr;
    std::string name;
    std::set<std::string> roles;
};
/// Creates a network.  The founder registers functions in block 1 and wallets in block 2, each with
/// a transaction of its own.  The blocks are one second apart.
std::unique_ptr<chain::Chain> create_network(const chain::GenesisOptions& options,
                                             jose::Signer& founder,
                                             const std::vector<base::Json>& functions,
                                             const std::vector<Wallet>& wallets,
                                             ledger::ValidationCache& cache);

}  // namespace testnet
