// SPDX-License-Identifier: Apache-2.0
// No action can erase the private values of a retired table, so the node finds those that are left.
#pragma once
#include <optional>
#include <set>
#include <string>

#include "api/endpoints.hpp"

namespace api {

/// GET /v1/unerased/{collection}
Outcome list_unerased(const NodeRequest& request);

/// Returns one of the tables in which a record has or keeps a private value.
std::optional<std::string> find_unerased_table(const std::set<std::string>& tables,
                                               const chain::ValidBlock& tip);

}  // namespace api
