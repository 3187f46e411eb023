// SPDX-License-Identifier: Apache-2.0
// Lets a read, and the refusal of a write, answer only with final data.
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

/// Returns the refusal of a write, or another error if its cause can still be undone.  A script
/// takes "there is no such record" or "it exists already" for "done".
api::Response confirm_refusal(const Call& call, api::Response refusal);

}  // namespace plain_api
