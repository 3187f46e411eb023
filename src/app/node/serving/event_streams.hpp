// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <stop_token>
#include <thread>

#include "api/status/node_info.hpp"
#include "base/latest.hpp"
#include "http/http_server.hpp"
#include "node/serving/listener_group.hpp"

namespace node {

/// Serves `GET /v1/events`.
///
/// A listener leaves the HTTP server after the header, so it uses neither the connections nor the
/// threads of other requests.  One thread serves all listeners in rounds, and sleeps in between.
/// So listeners cannot use more than a part of one core, however fast the views change.  Strangers
/// and signed-in clients are separate groups.
class EventStreams {
  public:
    /// `attention` returns a number that changes with the requests to join.  Any thread calls it.
    EventStreams(const base::Latest<engine::View>& view, const base::Latest<api::NodeInfo>& info,
                 std::function<std::uint64_t()> attention);

    /// Returns the stream, or 503.  Any thread may call it.  This object must outlive the server.
    http::Reply open(const api::Request& http, api::EventRequest request,
                     ListenerGroup::MayListen may_listen = nullptr);

  private:
    void run(const std::stop_token& stop);

    const base::Latest<engine::View>& view_;
    const base::Latest<api::NodeInfo>& info_;
    std::function<std::uint64_t()> attention_;
    ListenerGroup signed_in_;
    ListenerGroup strangers_;
    std::jthread thread_;
};

}  // namespace node
