// SPDX-License-Identifier: Apache-2.0
// What the commands say about changes of the parameters and of the protocol version.
#pragma once
#include <cstdint>
#include <string>

#include "base/json.hpp"
#include "client/node.hpp"

namespace client {

/// Says when the record `params/next` applies, for example "from block 70 on".
std::string describe_plan_start(const base::Json& plan);
/// Says how long `set_params` with this `after` waits.  `rules` is the record `params/now`.
std::string describe_notice(const base::Json& rules, std::int64_t after);

/// Asks the node for the warnings of api/status/protocol_switch.hpp.
base::Json::Array request_switch_warnings(const Node& node, const base::Json::Array& actions);
/// Whether the warnings say that a miner or a witness may not follow the switch.
bool may_leave_nodes_behind(const base::Json::Array& warnings);

}  // namespace client
