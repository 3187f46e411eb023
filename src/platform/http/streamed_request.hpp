// SPDX-License-Identifier: Apache-2.0
// Requests whose body or response is too large for the memory.  http_client.cpp defines them.
#pragma once
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "http/http_client.hpp"

namespace http {

/// An exception from one of the functions ends the request, and reaches its caller.
struct StreamedRequest {
    std::string bearer = {};
    std::vector<std::pair<std::string, std::string>> headers = {};
    /// Makes the request a POST of `body_bytes`.  Returns the next 1 to `count` bytes.
    std::function<std::string(std::size_t count)> read_body = {};
    std::int64_t body_bytes = 0;
    /// Gets the pieces of a response with the status 200.  The reply has the body of any other.
    std::function<void(std::string_view)> write_response = {};
};

/// Like `http_request`, but it follows no redirect, and can take any time while bytes flow.
HttpReply streamed_request(const std::string& url, const StreamedRequest& request);

}  // namespace http
