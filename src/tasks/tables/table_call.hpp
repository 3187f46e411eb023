// SPDX-License-Identifier: Apache-2.0
// What the node gives to `serve_table` and `design::serve`.
#pragma once
#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "client/node.hpp"

namespace tables {

/// A file of 32 MiB, and 4 MiB for the choices of the user.
inline constexpr std::size_t kUploadBytesMax = 36 << 20;

/// The requests to `node` have the rights of the caller.  They
/// and `stream` throw http::ConnectionError if the client has left, time is up or the node stops.
struct TableCall {
    client::Node node;
    std::string route;                  // of the endpoint, such as /v1/import/{action}
    std::optional<std::string> action;  // of an import
    std::string wallet;                 // of the caller; empty for the operator
    std::string body;
    /// Sends a line of JSON with its line break.  The first call sends the status 200, and the body
    /// of the response that the service returns then becomes the last line.
    std::function<void(std::string_view)> stream;
};

}  // namespace tables
