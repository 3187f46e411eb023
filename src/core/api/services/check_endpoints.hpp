// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <span>

#include "api/endpoints.hpp"

namespace api {

/// A request for the page on which anyone checks a certificate, or about it.
enum class CheckRequest : std::uint8_t { file, issuer_keys, describe, change };

std::span<const Endpoint> check_endpoints();

}  // namespace api
