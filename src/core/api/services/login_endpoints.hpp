// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <span>

#include "api/endpoints.hpp"

namespace api {

/// Returns the rows for logins, browser sessions and single sign-on.
std::span<const Endpoint> login_endpoints();

}  // namespace api
