// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

#include "api/request.hpp"
#include "api/status/node_info.hpp"
#include "engine/view.hpp"

namespace api {

/// The loop of a healthy node finishes a step within this time.
inline constexpr std::int64_t kLoopStepSecondsMax = 10;

/// The answer to `GET /healthz`: 200 if the loop runs, and 503 if a restart may help.
Response health_response(const NodeInfo& info);

/// The answer to `GET /readyz`: 200 if the node is synchronised and takes transactions, and 503 if
/// clients should use another node.
Response readiness_response(const engine::View& view, const NodeInfo& info);

}  // namespace api
