// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <functional>
#include <memory>
#include <stop_token>
#include <string>

#include "http/http_client.hpp"
#include "http/line.hpp"

namespace http {

inline constexpr int kUpgradeSeconds = 12;

/// The server, or a proxy before it, has answered with another status than 101.
class UpgradeRefused : public ConnectionError {
  public:
    explicit UpgradeRefused(int answered)
        : ConnectionError{"It answers with the HTTP status " + std::to_string(answered) + '.'},
          status{answered} {}
    int status;
};

/// UpgradeRequest::may_dial has refused each address of the server.
class AddressRefused : public ConnectionError {
  public:
    AddressRefused() : ConnectionError{"Its name leads to a private address."} {}
};

struct UpgradeRequest {
    std::string origin;
    std::string target;              // the path and the query
    std::string authorization = {};  // the value of that header
    /// If it is set, it decides for each IP:PORT of the server.  A proxy looks up the name itself,
    /// so it then sees only an address that is written in the origin.
    std::function<bool(const std::string&)> may_dial = {};
};

/// Opens a WebSocket, and blocks for up to kUpgradeSeconds.  The caller makes the frames.  As an
/// OutsideConnection does, it uses the proxy and the authorities of the environment, and follows no
/// redirect.  Throws ConnectionError.
std::unique_ptr<Line> request_upgrade(const UpgradeRequest& request, const std::stop_token& stop);

/// Returns true if a TCP connection to HOST:PORT succeeds within some seconds, without a proxy.
bool accepts_connections(const std::string& host_port);

}  // namespace http
