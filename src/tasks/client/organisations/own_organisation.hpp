// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "base/json.hpp"
#include "client/node.hpp"
#include "jose/jws.hpp"

namespace client {

/// Returns the actions that make the signer the manager of a new organisation, as the node plans it
/// (api/access/own_organisation.hpp).  Throws RefusedError if the node names an obstacle.
base::Json::Array plan_own_organisation(const Node& node, jose::Signer& signer);

}  // namespace client
