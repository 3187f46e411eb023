// SPDX-License-Identifier: Apache-2.0
// The endpoints that take transactions.  They make the checks that need no turn of the engine.
#pragma once
#include "api/endpoints.hpp"

namespace api {

Outcome submit_token(const NodeRequest& request);

/// The batch ends before the first transaction that is refused here.
Outcome submit_tokens(const NodeRequest& request);

}  // namespace api
