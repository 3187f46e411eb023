// SPDX-License-Identifier: Apache-2.0
#include "api/access/peer_route.hpp"

#include <string_view>

#include "api/access/websocket_key.hpp"
#include "chain/genesis.hpp"
#include "ledger/tokens/link_token.hpp"
#include "wire/tunnels.hpp"

namespace api {

namespace {

std::optional<base::WalletId> find_pass_holder(std::string_view authorization,
                                               const engine::View& view, const NodeInfo& info,
                                               jose::Verifier& verifier) {
    const std::string_view scheme = wire::kPassScheme;
    if (!authorization.starts_with(scheme)) return std::nullopt;
    for (const auto& origin : info.tunnel_origins) {
        const auto pass =
            ledger::parse_link_token(authorization.substr(scheme.size()), view.genesis->id(),
                                     wire::hash_pass_origin(origin));
        if (!pass) continue;
        const auto wallet = ledger::find_wallet_by_key(view.tip->state, pass->jws.kid);
        const bool is_valid = pass->is_valid_at(view.now) && wallet && !wallet->revoked &&
                              verifier.verify(pass->jws, wallet->key);
        return is_valid ? std::optional{wallet->id} : std::nullopt;
    }
    return std::nullopt;
}

}  // namespace

std::expected<TunnelRequest, Response> admit_tunnel(const Request& request,
                                                    const engine::View& view, const NodeInfo& info,
                                                    jose::Verifier& verifier) {
    if (info.tunnel_origins.empty())
        return std::unexpected{
            problem(404, "Not Found",
                    "This node opens no tunnels, because it has no --api-origin with https://.")};
    if (request.method != "GET" || request.websocket_key.empty())
        return std::unexpected{
            problem(400, "Bad Request",
                    "This endpoint opens a WebSocket of version 13 for another node. A proxy must "
                    "pass on the headers Upgrade and Connection.")};
    TunnelRequest tunnel{{101,
                          "",
                          "",
                          {{"Upgrade", "websocket"},
                           {"Connection", "Upgrade"},
                           {"Sec-WebSocket-Accept", accept_websocket_key(request.websocket_key)}}}};
    tunnel.is_trial = query_value(request.query, "trial") == "true";
    if (!tunnel.is_trial)
        tunnel.wallet = find_pass_holder(request.authorization, view, info, verifier);
    if (tunnel.is_trial || tunnel.wallet || !demands_pass(view)) return tunnel;
    // All causes get one answer, so that an outsider does not learn whether a key is registered.
    auto refusal = problem(401, "Unauthorized", "A tunnel needs the valid pass of a member.");
    refusal.headers.emplace_back("WWW-Authenticate", "Pass");
    return std::unexpected{std::move(refusal)};
}

bool demands_pass(const engine::View& view) {
    return chain::is_closed(*view.genesis) && !view.pauses.has(engine::Pause::vote_recovery);
}

std::string warn_of_open_route(const engine::View& view, const NodeInfo& info) {
    if (info.tunnel_origins.empty() || !chain::is_closed(*view.genesis) || demands_pass(view))
        return {};
    return "Until this restored node has heard from the others, anyone can connect to it through "
           "HTTPS, because it may not know the present members. Only members get blocks.";
}

}  // namespace api
