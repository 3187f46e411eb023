// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/endpoints.hpp"

namespace api {

/// Answers which keys are the given texts, or look like them.
Outcome find_keys(const NodeRequest& request);

}  // namespace api
