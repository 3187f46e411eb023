// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

#include "api/request.hpp"
#include "api/status/node_info.hpp"
#include "engine/view.hpp"

namespace api {

/// The loop of a healthy node finishes a step within this time.
inline constexpr std::int64_t kLoopStepSecondsMax = 10;

/// Returns true if the node should have the block at this height by now.  A leader can add many
/// blocks at once, so a node that has a recent block may lack those of a few seconds.
bool is_block_overdue(const engine::View& view, base::Height height);

/// The answer to `GET /healthz`: 200 if the loop runs, and 503 if a restart may help.
Response health_response(const NodeInfo& info);

/// The answer to `GET /readyz`: 200 if the node is synchronised and takes transactions, and 503 if
/// clients should use another node.
Response readiness_response(const engine::View& view, const NodeInfo& info);

/// Returns true if the node is ready, and has had time to fetch the blocks that its peers announce.
bool is_current(const engine::View& view, const NodeInfo& info);

}  // namespace api
