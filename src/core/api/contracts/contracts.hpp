// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/endpoints.hpp"

namespace api {

/// GET /v1/contracts
Response list_contracts(const ChainRequest& request);
/// GET /v1/contracts/{contract}
Response get_contract(const ChainRequest& request);
/// GET /v1/uploads/{wallet}
Response list_uploaded_parts(const ChainRequest& request);

}  // namespace api
