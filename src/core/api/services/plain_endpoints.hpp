// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <span>

#include "api/endpoints.hpp"

namespace api {

/// A request of the plain API.
enum class PlainRequest : std::uint8_t {
    tables,
    openapi,
    list,
    read,
    create,
    update,
    remove,
    action
};

std::span<const Endpoint> plain_endpoints();

}  // namespace api
