// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/status/node_info.hpp"
#include "base/json.hpp"
#include "engine/view.hpp"

namespace api {

/// The response of `GET /v1/status`, which `jotchain status` shows.
base::Json status_document(const engine::View& view, const NodeInfo& info);

/// The data of the event `status`, and the member `summary` of that response.  It changes when a
/// page must tell any user something else, but not with each block.
base::Json summarise_status(const engine::View& view, const NodeInfo& info);

}  // namespace api
