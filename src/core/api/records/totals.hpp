// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/endpoints.hpp"

namespace api {

/// These answer with the totals and groups of the records that a list would have.
Outcome get_totals(const NodeRequest& request);
Outcome get_private_totals(const NodeRequest& request);

}  // namespace api
