// SPDX-License-Identifier: Apache-2.0
// Which records wait for a wallet.  The page, the daily mail and other clients all get this answer.
#pragma once
#include <string>

#include "api/endpoints.hpp"

namespace api {

/// Counts the matches of each view that has `attention`, as its list would for this caller.  A view
/// without matches is left out if the caller lacks values that it needs, so a zero is always true.
/// Private values need the scope `private`.  `today` is a date, or empty for the day in UTC.
Query count_waiting(const Caller& caller, const std::string& today);

/// Handles GET /v1/attention/views.
Outcome list_waiting_views(const NodeRequest& request);

}  // namespace api
