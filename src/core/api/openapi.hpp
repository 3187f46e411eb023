// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>

namespace api {

/// The OpenAPI 3.1 document of the HTTP API, as JSON.  It is the same for all nodes and callers.
const std::string& openapi_text();

}  // namespace api
