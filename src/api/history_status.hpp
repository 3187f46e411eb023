// SPDX-License-Identifier: Apache-2.0
// What the status says about the history behind a snapshot.
#pragma once
#include <string>

#include "api/node_info.hpp"
#include "base/json.hpp"

namespace api {

/// Requires: `info.history` is set.
base::Json history_status(const NodeInfo& info);
base::Json invalid_block_document(const InvalidOldBlock& block);
std::string invalid_block_advice(const InvalidOldBlock& block);

}  // namespace api
