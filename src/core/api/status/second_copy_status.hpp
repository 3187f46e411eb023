// SPDX-License-Identifier: Apache-2.0
// What the status says about a node that has paused, because another node runs with its wallet.
#pragma once
#include <string>

#include "api/status/node_info.hpp"
#include "base/json.hpp"
#include "engine/view.hpp"

namespace api {

/// Returns an empty text unless Pause::second_copy applies.
std::string second_copy_advice(const engine::View& view, const NodeInfo& info);
/// The member `second_copy` of the status.
base::Json second_copy_document(const engine::View& view, const NodeInfo& info);

}  // namespace api
