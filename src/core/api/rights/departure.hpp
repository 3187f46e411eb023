// SPDX-License-Identifier: Apache-2.0
// An organisation that has left or is suspended must still get at its own papers.  So the operator
// of its node, if that runs with --alone, may read the values that the organisation has submitted
// or is named to read.  The node's wallet stays revoked for everything else.
#pragma once
#include <optional>

#include "api/status/node_info.hpp"
#include "engine/view.hpp"

namespace api {

/// Returns the wallet of such a node as it was before the suspension, and otherwise nullopt.
std::optional<ledger::Wallet> find_departed_wallet(const engine::View& view);

/// `wallet` is from `find_departed_wallet`.  Its roles do not count, because nobody can give it
/// one.
bool may_take_along(const ledger::State& state, const ledger::Wallet& wallet,
                    const ledger::PrivateValue& value);

/// Returns true if the node shows private values although other members may have erased them.
bool may_lack_erasures(const engine::View& view, const NodeInfo& info);

}  // namespace api
