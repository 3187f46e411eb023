// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "client/node.hpp"
#include "contract/disclosure.hpp"
#include "jose/jws.hpp"
#include "ledger/tx.hpp"

namespace client {

/// How long a command waits for the block of a transaction, unless the user chooses a time.
inline constexpr int kBlockWaitSeconds = 60;

/// Signs actions that are sealed already.  Each call returns another token, so that two programs
/// that do the same in the same second get two transactions.  The payload has no member for a
/// nonce, so random whitespace follows it, unless the caller passes other `whitespace`.
std::string sign_unique(jose::Signer& signer, const base::NetworkId& network, std::int64_t seq,
                        std::vector<base::Json> sealed, base::Time now,
                        std::string_view whitespace = {});

/// Returns a signed transaction for the network of this node, with the wallet's next number.
///
/// The token contains only the digests of private arguments.  If there are any, the result is
/// `TOKEN~DISCLOSURE~…~`.  `disclosures` belong to arguments that are digests already.  Throws
/// RefusedError before it signs if the action of a contract is unknown or has wrong arguments.
std::string sign_transaction(jose::Signer& signer, const Node& node,
                             std::vector<base::Json> actions,
                             std::vector<contract::Disclosure> disclosures = {});

/// A transaction that the node has accepted.
struct Submission {
    base::Json answer;  // of the node
    std::string id;
    bool is_proposal = false;  // other admins must approve the actions
};
/// Signs a transaction with these actions, submits it, and returns the answer of the node.  If
/// another program has just used the wallet's number, takes the next one.
base::Json submit_transaction(jose::Signer& signer, const Node& node,
                              std::vector<base::Json> actions);
/// Does the same.  If more than one admin must approve the actions, proposes them as a change
/// instead.  If an earlier call with the same key was accepted, returns its transaction.  With
/// `force`, the node accepts actions after which the network may stop.
Submission submit_or_propose(jose::Signer& signer, const Node& node,
                             std::vector<base::Json> actions,
                             const std::vector<contract::Disclosure>& disclosures = {},
                             const std::string& idempotency_key = {}, bool force = false);
/// Does the same with the actions of a lost transaction.  The new payload ends with the same
/// whitespace, which can be the mark of an entry of the inbox.
Submission submit_in_place_of(const ledger::Transaction& lost, jose::Signer& signer,
                              const Node& node,
                              const std::vector<contract::Disclosure>& disclosures);

/// Waits until the wallet has no pending transaction, and returns its next number.  Throws
/// RefusedError after this time.
std::int64_t wait_for_pending(const Node& node, const std::string& wallet, int seconds);

/// Waits until the transaction is in a block that another member has, too.  If no other wallet may
/// mine, the node's own block is enough.
///
/// Returns the node's description of the transaction.  Throws RefusedError if a final block
/// has refused the transaction, if it was lost, or after this time.
base::Json wait_for_block(const Node& node, const std::string& id, int seconds);

/// Does the same, but in a network with fast finality it waits until the transaction is final.
/// If that takes longer than 2 s, the block is enough.
base::Json wait_until_saved(const Node& node, const std::string& id, int seconds);

/// Waits until the block of the transaction is final.  `found` is the result of `wait_for_block`.
/// Tells `report`, if given, what delays it.  Throws RefusedError as `wait_for_block` does.
base::Json wait_until_final(const Node& node, base::Json found, int seconds,
                            const std::function<void(std::string_view)>& report = {});

}  // namespace client
