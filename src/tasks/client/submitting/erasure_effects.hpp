// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"

namespace client {

/// Says what the generated erasures among these actions remove besides the values that they name.
/// It returns one text for each name of such an action.
std::vector<std::string> describe_erasure_effects(const Node& node,
                                                  const base::Json::Array& actions);

}  // namespace client
