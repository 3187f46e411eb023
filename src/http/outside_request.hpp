// SPDX-License-Identifier: Apache-2.0
// Requests to servers of other organisations, which the operator has named.
#pragma once
#include <optional>
#include <stop_token>

#include "http/http_client.hpp"

namespace http {

inline constexpr int kOutsideTimeoutSeconds = 30;

/// Returns HOST:PORT, without the secrets that the rest may contain.  Returns nullopt unless this
/// is an address with http:// or https://.
std::optional<std::string> outside_host(const std::string& url);

/// Sends a POST request, and returns a response of at most 64 KiB.  Unlike `http_request`, it
/// allows http:// and USER:PASSWORD@, uses the proxy of the environment and the certificates of the
/// system, and follows no redirect.  It ends soon after a stop.  Throws ConnectionError.
HttpReply post_outside(const std::string& url, const HttpBody& body, const std::stop_token& stop);

}  // namespace http
