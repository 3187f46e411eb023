// SPDX-License-Identifier: Apache-2.0
// The rules allow some changes after which a network stands still, because admins may need them
// after a theft.  So such a change is only a doubt.
//
// The guard knows no list of dangerous actions.  It executes the actions of the protocol, and lets
// the rules change the list of witnesses until it has settled.  Each list on that way must make a
// block final, and a miner must remain.  A change that leaves a stalled network no worse off is
// allowed, so that the admins can repair it.
#pragma once
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "api/admission/doubts.hpp"
#include "api/status/node_info.hpp"
#include "base/json.hpp"
#include "engine/view.hpp"
#include "ledger/tx.hpp"

namespace api {

/// Replaces each proposal and approval by the actions of its change.  They need not be valid.
base::Json::Array unwrap_changes(const base::Json::Array& actions,
                                 const contract::RecordView& state, base::Time now);

/// Returns the sender of the transaction, unless it is revoked or the signature is wrong.
std::optional<ledger::Wallet> find_signer(const ledger::Transaction& tx,
                                          const ledger::State& state);

/// Says why no block could be mined or become final after an open change, or returns an empty text.
/// The actions need not be valid.
std::string find_network_stop(const base::Json::Array& actions, const base::WalletId& proposer,
                              const engine::View& view, const NodeInfo& info);

/// Says the same about a transaction, as if its change were approved.  The pending transactions
/// come before it, and then the tokens in `earlier`.  Returns an empty text if the rules refuse the
/// transaction anyway.
std::string find_network_stop(ledger::Transaction tx, std::span<const std::string_view> earlier,
                              const engine::View& view, const NodeInfo& info);

/// Takes the result of `find_network_stop`.
Doubts doubt_stop(std::string reason);

}  // namespace api
