// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "api/endpoints.hpp"

namespace api {

/// GET /v1/organisations
Response list_organisations(const ChainRequest& request);
/// GET /v1/organisations/{organisation}
Response get_organisation(const ChainRequest& request);

}  // namespace api
