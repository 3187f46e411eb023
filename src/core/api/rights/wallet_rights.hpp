// SPDX-License-Identifier: Apache-2.0
// Says what one wallet may read on this node and write, so that no client works that out again.
#pragma once
#include "api/endpoints.hpp"

namespace api {

Outcome get_rights(const NodeRequest& request);

}  // namespace api
