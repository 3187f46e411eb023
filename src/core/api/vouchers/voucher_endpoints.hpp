// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/endpoints.hpp"

namespace api {

Outcome get_vouchers(const NodeRequest& request);
Response get_checkpoint(const ChainRequest& request);

}  // namespace api
