// SPDX-License-Identifier: Apache-2.0
// Lets a read answer only with final data.
//
// All queries work at the newest block, and that is usually final within some milliseconds.  So a
// read uses the newest block, and its answer waits.  Only if finality stands still does it read an
// earlier block, which some queries cannot.
#pragma once
#include <functional>

#include "api/request.hpp"
#include "plain_api/call.hpp"

namespace plain_api {

/// Calls `read`, perhaps several times, and returns an answer whose data is final, or an error.
/// With `at=newest` in the query, it returns the first answer.
api::Response read_final(const Call& call, const std::function<api::Response(const Call&)>& read);

}  // namespace plain_api
