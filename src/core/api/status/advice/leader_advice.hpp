// SPDX-License-Identifier: Apache-2.0
// Problems with the leader of a network that has protocol version 2.  A leader that is replaced
// within seconds needs no operator, so only the log and the metrics tell of it.
#pragma once
#include <string>
#include <vector>

#include "engine/view.hpp"

namespace api {

/// Names a leader that is late and that no other miner has replaced.  Otherwise returns an empty
/// text.  Requires: the node has peers and their blocks.
std::string late_leader_advice(const engine::View& view);

/// Returns a text for each miner that the node distrusts as a leader.
std::vector<std::string> failed_leader_advice(const engine::View& view);

}  // namespace api
