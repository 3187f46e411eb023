// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "http/http_server.hpp"
#include "node/serving/dispatcher.hpp"

namespace node {

/// Serves the HTTP API, the web page and the BitTorrent tracker on a port.
class HttpApi {
  public:
    HttpApi(const ApiOptions& options, EventQueue& queue, const base::Latest<engine::View>& view,
            const base::Latest<api::NodeInfo>& info, Metrics& metrics, const logging::Logger& log,
            const Heartbeat& heartbeat);
    ~HttpApi();

    [[nodiscard]] Dispatcher& dispatcher() { return dispatcher_; }
    [[nodiscard]] int port() const { return server_.port(); }
    /// ADDRESS:PORT for each address of this machine at which the API is available.
    [[nodiscard]] std::vector<std::string> addresses() const;
    /// The URL for programs on this machine, which need no TLS.
    [[nodiscard]] std::string local_url() const { return server_.local_url(); }
    /// The URLs of the API, for the log.
    [[nodiscard]] std::string describe_urls() const;

  private:
    std::string address_;
    bool has_tls_;
    Dispatcher dispatcher_;
    http::HttpServer server_;
};

}  // namespace node
