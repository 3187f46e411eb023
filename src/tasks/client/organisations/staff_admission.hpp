// SPDX-License-Identifier: Apache-2.0
// The actions with which a manager grants a request to join.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "base/json.hpp"
#include "client/node.hpp"
#include "client/organisations/join_tokens.hpp"

namespace client {

/// Without `chosen_roles`, a registered wallet keeps those that the organisation may give.  Throws
/// UsageError for a role that only the admins give.
base::Json::Array plan_staff_admission(const Node& node, const JoinToken& request,
                                       const base::Json& organisation,
                                       const std::optional<std::vector<std::string>>& chosen_roles,
                                       bool is_manager);

}  // namespace client
