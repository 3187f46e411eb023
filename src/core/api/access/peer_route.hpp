// SPDX-License-Identifier: Apache-2.0
// `GET /v1/peer` opens a tunnel to the port for peers (SPEC, section 9, "Tunnels").
//
// A closed network demands a *pass*, so that strangers do not reach libtorrent.  It is no login,
// because a proxy that inspects TLS would then see a token for the API.
#pragma once
#include <expected>
#include <optional>

#include "api/request.hpp"
#include "api/status/node_info.hpp"
#include "engine/view.hpp"
#include "jose/jws.hpp"

namespace api {

struct TunnelRequest {
    Response upgrade;
    std::optional<base::WalletId> wallet = {};  // of a valid pass
    bool is_trial = false;                      // the connection ends after the upgrade
};

/// Checks at most one signature.
std::expected<TunnelRequest, Response> admit_tunnel(const Request& request,
                                                    const engine::View& view, const NodeInfo& info,
                                                    jose::Verifier& verifier);

/// Returns true unless the network is open, or the node recovers from a restore.  It may then not
/// know the present members.
bool demands_pass(const engine::View& view);

/// Returns an empty text unless strangers can reach a node of a closed network for that reason.
std::string warn_of_open_route(const engine::View& view, const NodeInfo& info);

}  // namespace api
