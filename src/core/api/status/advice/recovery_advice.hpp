// SPDX-License-Identifier: Apache-2.0
// Advice for situations that only the operator can end.  Each function returns an empty text if its
// situation does not apply.
#pragma once
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "engine/view.hpp"

namespace api {

std::string clock_jump_advice(const engine::View& view);
/// For a peer with another final chain.
std::string conflict_advice(const engine::View& view, const NodeInfo& info);
std::string missing_pin_advice(const engine::View& view);
/// For a witness that looks for its earlier votes.
std::string vote_recovery_advice(const engine::View& view);
std::string unfinal_memory_advice(const engine::View& view);
/// For private values without a second copy.
std::string copies_advice(const engine::View& view);

/// Names the limit of deposits on the node that keeps them, and on the node that sends them.
std::vector<std::string> deposit_advice(const engine::View& view);

}  // namespace api
