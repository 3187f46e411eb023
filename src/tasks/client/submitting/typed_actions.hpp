// SPDX-License-Identifier: Apache-2.0
// Treats the texts that a user gives to `submit` as an import and the web application treat theirs.
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"

namespace client {

/// Gives the texts in the actions of contracts their one form, and checks their dates.  Throws
/// RefusedError.
void prepare_typed_actions(const Node& node, std::vector<base::Json>& actions);

}  // namespace client
