// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "api/status/node_info.hpp"
#include "engine/view.hpp"

namespace api {

/// If transactions have waited too long for a block, says for each miner why it has made none.
/// Otherwise returns an empty text.
std::string pending_advice(const engine::View& view, const NodeInfo& info);

/// Says whether the clock of this machine is wrong, or seems to be.  Otherwise returns an empty
/// text.
std::string clock_advice(const engine::View& view);

}  // namespace api
