// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"
#include "base/json.hpp"
#include "client/files/attempt_log.hpp"
#include "client/node.hpp"
#include "client/submitting/doubt_answers.hpp"
#include "contract/disclosure.hpp"
#include "jose/jws.hpp"
#include "ledger/tx.hpp"

namespace client {

/// How long a command waits for the block of a transaction, unless the user chooses a time.
inline constexpr int kBlockWaitSeconds = 60;
inline constexpr int kFinalWaitSeconds = 600;  // and then for its finality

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
struct SigningOptions {
    /// If an earlier call with this key was accepted, its transaction is returned.
    std::string idempotency_key = {};
    /// An attempt with the same actions, which counts like those of an idempotency key.
    std::optional<SignedAttempt> earlier = {};
    DoubtAnswers answers = {};
    /// If more than one admin must approve the actions, they are proposed as a change.
    bool may_propose = true;
    /// Is called before each transaction is sent.
    std::function<void(const base::NetworkId&, const SignedAttempt&)> on_signed = {};
};
/// Signs a transaction with these actions, and submits it.  If another program has just used the
/// wallet's number, takes the next one.  Commands call `write_actions` instead.
Submission sign_and_submit(jose::Signer& signer, const Node& node, std::vector<base::Json> actions,
                           const SigningOptions& options = {});
/// Does the same without a proposal, and returns the answer of the node.
base::Json submit_transaction(jose::Signer& signer, const Node& node,
                              std::vector<base::Json> actions, const DoubtAnswers& answers = {});
/// Does the same with the actions of a lost transaction.  The new payload ends with the same
/// whitespace, which can be the mark of an entry of the inbox.
Submission submit_in_place_of(const ledger::Transaction& lost, jose::Signer& signer,
                              const Node& node,
                              const std::vector<contract::Disclosure>& disclosures,
                              const DoubtAnswers& answers);

/// `name` is an id or WALLET@SEQ, and can have a query.  Returns nothing if the node does not know
/// the transaction, or cannot search for it.
std::optional<base::Json> find_transaction(const Node& node, const std::string& name);
/// Returns true if no block can take a token with this `exp` any more.  The time alone does not
/// show that, because another chain may have an older block with the token.
bool has_expired_finally(const Node& node, std::int64_t exp);
/// Returns true if the actions of this transaction may be signed with a lower number, because the
/// node has dropped it and the one before it.  Honest nodes never take its token back.  Somebody
/// else's node could pretend the gap to get a second signature.
bool may_renumber(const Node& node, const base::Json& transaction);
/// Ends the retry of a transaction that `needs_check`.
[[noreturn]] void refuse_unchecked(const std::string& id);

/// Waits until the wallet has no pending transaction, and returns its next number.  Throws
/// UnknownOutcomeError after this time.
std::int64_t wait_for_pending(const Node& node, const std::string& wallet, int seconds);

/// Waits until the transaction is in a block that another member has, too.  If no other wallet may
/// mine, the node's own block is enough.
///
/// Returns the node's description of the transaction.  Throws RefusedError if a final block
/// has refused the transaction or if it is lost, and UnknownOutcomeError after this time.
base::Json wait_for_block(const Node& node, const std::string& id, int seconds);

/// Does the same, but in a network with fast finality it waits until the transaction is final.
/// If that takes longer than 2 s, the block is enough.
base::Json wait_until_saved(const Node& node, const std::string& id, int seconds);

/// Waits until the block of the transaction is final.  `found` is the result of `wait_for_block`.
/// Writes notes about what delays it.  Throws as `wait_for_block` does.
base::Json wait_until_final(const Node& node, base::Json found, int seconds);

}  // namespace client
