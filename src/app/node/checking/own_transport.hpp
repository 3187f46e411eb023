// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <stop_token>
#include <string>
#include <string_view>
#include <utility>

#include "client/clock.hpp"
#include "client/node.hpp"
#include "client/transport.hpp"
#include "http/http_server.hpp"

namespace node {

/// Lets a task ask the node's own handlers, with the rights of the node's wallet.  No person sees
/// the answers, so no log has these reads.  After a stop, it throws http::ConnectionError.
class OwnTransport final : private client::Transport, private client::Clock {
  public:
    /// `dispatch` neither identifies nor charges the caller.
    OwnTransport(const http::Handler& dispatch, std::stop_token stop)
        : dispatch_{dispatch}, stop_{std::move(stop)} {}

    client::Node make_node() { return client::Node{"this node", std::nullopt, *this, *this}; }

  private:
    void throw_if_stopped() const;

    http::HttpReply send(std::string_view method, const std::string& address,
                         const std::string& target, const http::HttpBody& body) override;
    http::HttpReply stream(const std::string& address, const std::string& target,
                           const http::StreamedRequest& request) override;
    [[nodiscard]] bool has_caller() const override { return true; }

    [[nodiscard]] base::Time now() const override { return client::now(); }
    [[nodiscard]] Instant steady_now() const override { return Instant::clock::now(); }
    void sleep_for(Duration duration) override;

    const http::Handler& dispatch_;
    std::stop_token stop_;
};

}  // namespace node
