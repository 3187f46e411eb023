// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

#include "api/status/node_info.hpp"
#include "base/json.hpp"

namespace api {

/// Requires: there is a problem.
std::string describe_problem(const WebhookInfo& webhook);
/// The member `webhooks` of the status.
base::Json webhooks_status(const NodeInfo& info);

}  // namespace api
