// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "api/status/node_info.hpp"
#include "engine/view.hpp"

namespace api {

bool is_connected_member(const engine::View& view, const base::WalletId& wallet);

/// If transactions have waited too long for a block, says for each miner why it has made none.
/// Otherwise returns an empty text.
std::string pending_advice(const engine::View& view, const NodeInfo& info);

/// Says whether the clock of this machine is wrong, or seems to be.  Otherwise returns an empty
/// text.
std::string clock_advice(const engine::View& view);

/// Explains waiting transactions by a miner whose clock is a few seconds behind.
std::string slow_miner_advice(const engine::View& view);

/// Returns an empty text unless the chain keeps growing without transactions.
std::string warn_of_empty_blocks(const engine::View& view);

/// Returns false if nothing suggests that a node mines with this wallet.
bool may_be_mining(const engine::View& view, const NodeInfo& info, const base::WalletId& wallet);

/// Says why no change can be saved through this node, as the member `cannot_save` of the status.
std::optional<base::Json> describe_write_obstacle(const engine::View& view, const NodeInfo& info);

}  // namespace api
