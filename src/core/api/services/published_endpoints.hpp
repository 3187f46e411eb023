// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <span>

#include "api/endpoints.hpp"

namespace api {

/// A request for a published view or a form, or about it.
enum class PublishedRequest : std::uint8_t { show, picture, preview, list, change, submit };

std::span<const Endpoint> published_endpoints();

}  // namespace api
