// SPDX-License-Identifier: Apache-2.0
// The changes of a period: what the trails commit to, for people and in all protocol versions.
#pragma once
#include "api/endpoints.hpp"

namespace api {

Outcome list_change_log(const NodeRequest& request);
/// Adds the private values and reasons of the collections that the caller may read.
Outcome list_private_change_log(const NodeRequest& request);

}  // namespace api
