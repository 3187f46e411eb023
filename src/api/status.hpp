// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "api/node_info.hpp"
#include "base/json.hpp"
#include "engine/view.hpp"

namespace api {

/// What the operator should do, the most urgent problem first.  Empty if all is well.  Each text
/// says what is wrong and how to solve it.
std::vector<std::string> advice(const engine::View& view, const NodeInfo& info);

/// The response of `GET /v1/status`, which `jotchain status` shows.
base::Json status_document(const engine::View& view, const NodeInfo& info);

}  // namespace api
