// SPDX-License-Identifier: Apache-2.0
// The rules allow some changes after which a network stands still, because admins may need them
// after a theft.  A node refuses such a transaction from its clients unless they insist, so the
// guard holds for the commands, the page and both libraries.
#pragma once
#include <string>

#include "api/status/node_info.hpp"
#include "base/json.hpp"
#include "engine/view.hpp"
#include "ledger/tx.hpp"

namespace api {

/// Replaces each proposal and approval by the actions of its change.  They need not be valid.
base::Json::Array unwrap_changes(const base::Json::Array& actions, const engine::View& view);

/// Says why no block could be mined or become final after these actions, or returns an empty text.
/// It looks into proposed and approved changes.  The actions need not be valid.
std::string find_network_stop(const base::Json::Array& actions, const base::WalletId& sender,
                              const engine::View& view, const NodeInfo& info);

/// Does the same for a transaction.  Returns an empty text if the rules refuse it anyway.
std::string find_network_stop(ledger::Transaction tx, const engine::View& view,
                              const NodeInfo& info);

}  // namespace api
