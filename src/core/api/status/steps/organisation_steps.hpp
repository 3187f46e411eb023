// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/status/node_info.hpp"
#include "base/json.hpp"
#include "engine/view.hpp"

namespace api {

/// Returns the steps that the managers of this node's organisation should take.  It does not repeat
/// `next`, which is the step of the whole network, or null.
base::Json::Array list_organisation_steps(const engine::View& view, const NodeInfo& info,
                                          const base::Json& next);

}  // namespace api
