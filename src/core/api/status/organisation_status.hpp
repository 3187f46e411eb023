// SPDX-License-Identifier: Apache-2.0
// What the status says about a node whose wallet belongs to an organisation.
#pragma once
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "base/json.hpp"
#include "engine/view.hpp"

namespace api {

/// Adds `organisation` and `organisation_copies`.
void add_organisation(base::Json& status, const engine::View& view, const NodeInfo& info);
/// Warns of values that exist once, of appointments that wait or that this node ignores, and if
/// nodes hold the keys of all managers.
std::vector<std::string> organisation_advice(const engine::View& view, const NodeInfo& info);

}  // namespace api
