// SPDX-License-Identifier: Apache-2.0
// What the node gives to the service of an api::TableRequest.
#pragma once
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "client/node.hpp"

namespace tables {

/// The requests to `node` have the rights of the caller.  They
/// and `stream` throw http::ConnectionError if the client has left, time is up or the node stops.
struct TableCall {
    client::Node node;
    std::optional<std::string> action;  // of an import
    std::string wallet;                 // of the caller; empty for the operator
    std::string body;
    /// Sends a line of JSON with its line break.  The first call sends the status 200, and the body
    /// of the response that the service returns then becomes the last line.
    std::function<void(std::string_view)> stream;
    bool has_login = true;  // only an export can be asked for without one

    /// Sends the next bytes of a file, as lines with the member `bytes`.
    void stream_file(std::string_view bytes) const;
};

}  // namespace tables
