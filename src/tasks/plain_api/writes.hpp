// SPDX-License-Identifier: Apache-2.0
// The requests that change a register.  Each answers when its transaction is final, or throws
// Refusal.
#pragma once
#include "api/request.hpp"
#include "plain_api/call.hpp"

namespace plain_api {

api::Response create_record(const Call& call);
api::Response update_record(const Call& call);
api::Response delete_record(const Call& call);
api::Response run_action(const Call& call);

}  // namespace plain_api
