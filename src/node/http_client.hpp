// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <stdexcept>
#include <string>
#include <string_view>

namespace node {

/// The server cannot be reached, its certificate is invalid, or the connection was lost.
class ConnectionError : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

struct HttpReply {
    int status = 0;
    std::string type;
    std::string body;
};

/// The body of a POST request, and the credential of any request.
struct HttpBody {
    std::string_view type;  // e.g. application/json
    std::string_view bytes;
    std::string_view bearer = {};  // sent as `Authorization: Bearer …` (RFC 6750)
};

/// Sends a request to `http://HOST:PORT/PATH` or `https://…` and returns the response, which has at
/// most 64 MiB.  Throws ConnectionError.
HttpReply http_request(std::string_view method, const std::string& url, const HttpBody& body = {},
                       int timeout_seconds = 40);

}  // namespace node
