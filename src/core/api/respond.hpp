// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/endpoints.hpp"
#include "engine/event.hpp"

namespace api {

/// Calls the handler of the endpoint that the request names.  Returns 401, 403, 404, 405 or 415 if
/// the table of endpoints does not allow the request.
Outcome respond(const Request& request, const engine::View& view, const NodeInfo& info);

/// Returns 401 if the network is closed, the caller has not signed in, and the endpoint is not for
/// outsiders.  `respond` checks this too.  Call it before anything that answers without `respond`.
std::optional<Response> refuse_outsider(const Request& request, const engine::View& view);

/// Whether the network is closed, and the caller has not signed in.
bool is_outsider(const Request& request, const engine::View& view);
/// The error for such a caller.
Response members_only();

/// Whether the response depends only on the request and the tip.  Clients that send the same
/// request can then share one response until the tip changes.
bool depends_only_on_state(const Request& request);

/// The response to a command, from the engine's answer.  With working backups, a private value
/// without a copy gives no warning, because it is on its way there.
Response to_response(const engine::Answer& answer, bool has_backups = false);

/// The error response for a broken rule, with the HTTP status of that rule.
Response refused(const base::Refusal& why);

}  // namespace api
