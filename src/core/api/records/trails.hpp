// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/endpoints.hpp"

namespace api {

/// Returns the final entries of a trail as the consensus has hashed them, for a statement.
Outcome get_trail(const NodeRequest& request);

}  // namespace api
