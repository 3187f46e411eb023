// SPDX-License-Identifier: Apache-2.0
// What the node signs with a key that it holds.  For a person, that is never a login, a wallet
// token or an action of the protocol, with which they could escape the provider's control.
//
// A person gets a signed transaction only as a ticket, which is encrypted for this node.  So the
// client knows the id before anything is sent, and cannot send it after the session has ended.
#pragma once
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "engine/view.hpp"
#include "jose/jws.hpp"
#include "jose/secret.hpp"
#include "sign_on/refusals.hpp"

namespace sign_on {

/// A transaction that is lost shows its token.  So this is how long a person can keep one.
inline constexpr std::int64_t kHeldTransactionSeconds = 3'600;

std::int64_t next_seq_of(const engine::View& view, const base::WalletId& wallet);

/// Returns another token each time.  It expires kHeldTransactionSeconds after `now`.  `mark` is
/// whitespace, with which the payload ends.
std::string sign_transaction(jose::Signer& key, const base::NetworkId& network, std::int64_t seq,
                             base::Json::Array actions, base::Time now, std::string_view mark = {});
/// Returns the wallet token with which a held key becomes staff.
std::string sign_staff_request(jose::Signer& key, const std::string& name,
                               const std::string& organisation, const base::NetworkId& network,
                               base::Time now);

/// Returns true for a manager, an admin, a miner and a witness, for whom the node signs nothing.
/// Requires: the wallet is staff.
bool is_privileged(const ledger::Wallet& wallet);
/// Refuses all but actions of contracts.  Returns true if one of them is a sign-off.
Result<bool> check_actions(const base::Json::Array& actions, const ledger::State& state);
/// Refuses all but the signing inputs of a journal, a proof and a credential of this wallet.
Result<void> check_signing_input(std::string_view input, const ledger::Wallet& wallet,
                                 const base::NetworkId& network);

std::string make_ticket(std::string_view token, const jose::Secret& key);
/// Returns true if the text begins with a ticket, and not with a token.
bool has_ticket(std::string_view submission);
/// Replaces the ticket by its token, and keeps the disclosures that follow it.
Result<std::string> open_ticket(std::string_view submission, const base::WalletId& wallet,
                                const jose::Secret& key);

}  // namespace sign_on
