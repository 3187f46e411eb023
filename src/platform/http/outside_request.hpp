// SPDX-License-Identifier: Apache-2.0
// Requests to servers of other organisations, which the operator has named.
#pragma once
#include <cstddef>
#include <memory>
#include <optional>
#include <stop_token>
#include <vector>

#include "http/http_client.hpp"

namespace http {

inline constexpr int kOutsideTimeoutSeconds = 30;
inline constexpr int kRetryAfterSecondsMax = 3'600;  // that a server can demand

/// Returns HOST:PORT, without the secrets that the rest may contain.  Returns nullopt unless this
/// is an address with http:// or https://.
std::optional<std::string> outside_host(const std::string& url);

/// Returns whether a request to this address leaves the machine without encryption.
bool is_readable_on_the_way(const std::string& url);

struct OutsideLimits {
    std::size_t reply_bytes = std::size_t{64} * 1024;
    int seconds = kOutsideTimeoutSeconds;
};

/// Sends requests to one address.  Unlike `http_request`, it allows http:// and
/// USER:PASSWORD@, uses the proxy of the environment and the certificates of the system or
/// of SSL_CERT_FILE and SSL_CERT_DIR, and
/// follows no redirect.  It keeps the connection open, and repeats a request that finds it closed.
class OutsideConnection {
  public:
    struct Reply : HttpReply {
        bool is_cut = false;  // `body` has only a beginning, because it would exceed the limit
    };

    explicit OutsideConnection(std::string url, OutsideLimits limits = {});

    /// Each of `headers` is a line NAME: VALUE.  Ends soon after a stop.  Throws ConnectionError,
    /// whose message does not contain the address.
    Reply post(const HttpBody& body, std::vector<std::string> headers, const std::stop_token& stop);
    Reply get(const std::vector<std::string>& headers, const std::stop_token& stop);

  private:
    /// Without a body, it is a GET request.
    Reply send(const HttpBody* body, const std::vector<std::string>& headers,
               const std::stop_token& stop);

    std::string url_;
    OutsideLimits limits_;
    std::unique_ptr<void, void (*)(void*)> curl_;
};

/// Sends one request on a new OutsideConnection.  Throws ConnectionError, also for a reply that is
/// cut.
HttpReply post_outside(const std::string& url, const HttpBody& body, const std::stop_token& stop);

}  // namespace http
