// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <span>

#include "api/endpoints.hpp"

namespace api {

/// A request about service accounts and their API keys.
enum class AccountRequest : std::uint8_t { list, create, remove, confirm, add_key, revoke_key };

std::span<const Endpoint> account_endpoints();

}  // namespace api
