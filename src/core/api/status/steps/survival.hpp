// SPDX-License-Identifier: Apache-2.0
// Whether the network would go on without the node that has created it, and the one next step that
// gets it there.  The page and `jotchain status` only show this answer.
//
// The order of the steps matters.  With two witnesses, both must vote, so either can stop finality.
// A second miner makes the first one wait for a peer.  So no node gets these roles until three are
// running, and then two get them in one change.
#pragma once
#include <optional>

#include "api/status/node_info.hpp"
#include "base/json.hpp"
#include "engine/view.hpp"

namespace api {

/// Counts the nodes that this one reaches, also through others.  Only the founder's node knows
/// which of its own values and files have copies.  Returns nullopt while the node catches up.
std::optional<base::Json> describe_survival(const engine::View& view, const NodeInfo& info);

}  // namespace api
