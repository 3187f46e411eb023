// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <memory>
#include <utility>

#include "api/access/peer_route.hpp"
#include "http/http_server.hpp"
#include "tunnel/bridge.hpp"

namespace node {

/// Hands the connection to the bridge after the upgrade.  The bridge must outlive the server.
inline http::Reply open_tunnel(tunnel::Bridge* bridge, const api::Request& request,
                               api::TunnelRequest what) {
    using Connection = std::unique_ptr<http::DetachedConnection>;
    if (what.is_trial) return {std::move(what.upgrade), [](Connection) {}};
    const tunnel::Caller caller{request.client, what.wallet};
    if (bridge == nullptr || !bridge->has_slot(caller)) {
        auto refusal = api::problem(503, "Service Unavailable", "This node has too many tunnels.");
        refusal.headers.emplace_back("Retry-After", "30");
        return refusal;
    }
    return {std::move(what.upgrade), [bridge, caller](Connection connection) {
                if (caller.wallet) connection->enlarge_buffer();
                bridge->accept(caller, std::move(connection));
            }};
}

}  // namespace node
