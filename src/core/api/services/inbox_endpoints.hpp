// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <span>

#include "api/endpoints.hpp"

namespace api {

/// A request about the entries that strangers have sent through forms (module `inbox`).
enum class InboxRequest : std::uint8_t { count, search, open, download, reject };

std::span<const Endpoint> inbox_endpoints();

}  // namespace api
