// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <stdexcept>
#include <string>
#include <string_view>

namespace http {

/// The server cannot be reached, its certificate is invalid, or the connection was lost.
class ConnectionError : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

struct HttpReply {
    int status = 0;
    std::string type;
    std::string body;
    int retry_after_seconds = -1;  // negative without the header Retry-After
};

/// The body of a POST request, and the credential of any request.
struct HttpBody {
    std::string_view type;  // e.g. application/json
    std::string_view bytes;
    std::string_view bearer = {};  // sent as `Authorization: Bearer …` (RFC 6750)
};

/// What to do with the self-signed certificate of a server that has no pin yet.
enum class FirstUse { pin, refuse };

inline constexpr int kHttpTimeoutSeconds = 40;

/// Sends a request to `https://HOST:PORT/PATH` and returns the response, which has at most 64 MiB.
/// `http://` is allowed only for `localhost` and loopback addresses.  Sends nothing unless
/// CertificatePin accepts the server.  By default it uses no proxy.  The server may be silent for
/// `timeout_seconds`, and may take 15 times as long for the whole response.
///
/// Follows up to five redirects, but not from HTTPS to HTTP.  Only a GET or HEAD without a
/// credential follows one to another origin.  Throws ConnectionError.
HttpReply http_request(std::string_view method, const std::string& url, const HttpBody& body = {},
                       int timeout_seconds = kHttpTimeoutSeconds,
                       FirstUse first_use = FirstUse::pin);

/// From now on, `http_request` in this process goes through the proxy of the environment, except to
/// loopback addresses.  If no connection comes about that way, it tries without the proxy.
void follow_proxy_variables();

/// Returns the HOST:PORT under which the certificate for a URL is pinned.  Throws ConnectionError.
std::string pin_name(const std::string& url);

}  // namespace http
