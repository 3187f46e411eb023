// SPDX-License-Identifier: Apache-2.0
// The endpoints that read blocks and the newest state, and need no read model.
#pragma once
#include "api/endpoints.hpp"

namespace api {

Response list_blocks(const ChainRequest& request);

/// Finds blocks of the best chain by height, and blocks of all branches by id.
Response get_block(const ChainRequest& request);

/// Admins need these collections on a node without a read model too.
Response get_protocol_collection(const ChainRequest& request);

Response get_record(const ChainRequest& request);

}  // namespace api
