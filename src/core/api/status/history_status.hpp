// SPDX-License-Identifier: Apache-2.0
// What the status says about the history behind a snapshot.
#pragma once
#include <string>

#include "api/status/node_info.hpp"
#include "base/json.hpp"

namespace api {

/// Why a node may refuse to read private values, whatever roles the caller has.
inline constexpr const char* kNoPrivateValuesYet =
    "This node has started from a snapshot. It shows no private values until it has validated the "
    "history. Wait, or ask another node.";

/// Requires: `info.history` is set.
base::Json history_status(const NodeInfo& info);
base::Json invalid_block_document(const InvalidOldBlock& block);
std::string invalid_block_advice(const InvalidOldBlock& block);

}  // namespace api
