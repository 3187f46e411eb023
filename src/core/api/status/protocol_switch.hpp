// SPDX-License-Identifier: Apache-2.0
// What admins should know when they change the protocol version or plan other rules.
#pragma once
#include <optional>
#include <string>

#include "api/status/node_info.hpp"
#include "base/json.hpp"
#include "engine/view.hpp"

namespace api {

/// Returns the warnings (change_warnings.hpp) that depend on the programs of the nodes,
/// those about parameters that keep version 2 slow, and that about the beginning of
/// trails.  The actions need not be valid.
base::Json::Array warn_of_switch(const base::Json::Array& actions, const engine::View& view,
                                 const NodeInfo& info);

/// Names the running miners and witnesses whose program lacks the protocol version that applies
/// or is planned.  Otherwise returns an empty text.
std::string older_programs_advice(const engine::View& view, const NodeInfo& info);

/// Says when the rules of a ledger::Plan apply, for example "from block 70 on".
std::string describe_start(base::Height from, std::optional<base::Time> not_before);

}  // namespace api
