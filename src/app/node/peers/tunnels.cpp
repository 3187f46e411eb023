// SPDX-License-Identifier: Apache-2.0
#include "node/peers/tunnels.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "api/access/peer_route.hpp"
#include "node/peers/swarm_options.hpp"
#include "wire/tunnels.hpp"

namespace node {

namespace {

constexpr std::chrono::minutes kPassRenewal{10};
constexpr int kPassRefused = 401;

std::string explain_route_problem(const tunnel::RouteState& state) {
    if (state.is_private)
        return state.problem + " To connect to it, use --peer, or --private-peers in an intranet.";
    if (state.status == kPassRefused)
        return "It does not know this node as a member. The wallet may not be admitted yet or be "
               "revoked, or one of the two clocks may be wrong.";
    if (state.status == 400 || state.status == 404)
        return state.problem + " A proxy on the way may not pass on WebSockets.";
    if (state.status == 502) return state.problem + " Its node may not be running.";
    return state.problem;
}

}  // namespace

Tunnels::Tunnels(const Options& options, swarm::TorrentSwarm& torrents, const logging::Logger& log)
    : options_{options}, torrents_{torrents}, log_{log}, bridge_{options.listen, torrents.port()} {}

void Tunnels::update(const OriginChoice::Origins& origins,
                     const std::vector<swarm::PeerStats>& peers, const engine::View* view) {
    std::vector<OriginChoice::Connection> connections;
    for (const auto& peer : peers) {
        auto& connection = connections.emplace_back(OriginChoice::Connection{
            {}, peer.outgoing, is_tunnel(peer.address), find_origin(peer.address)});
        if (view != nullptr && view->members.contains(peer.peer))
            connection.wallet = view->members.at(peer.peer).wallet;
    }
    const auto now = std::chrono::steady_clock::now();
    wanted_ = choice_.choose(origins, connections, now);

    auto known = origins.given;
    for (const auto& origin : origins.announced | std::views::values) known.insert(origin);
    std::map<std::string, tunnel::Route> routes;
    for (const auto& origin : known) {
        // libtorrent does not forget an alias, so it keeps its port while the origin is known.
        if (!wanted_.contains(origin) && !states_.contains(origin)) continue;
        auto& route = routes[origin];
        route.is_wanted = wanted_.contains(origin);
        if (route.is_wanted) route.pass = renew_pass(origin, now);
        if (!origins.given.contains(origin)) route.may_dial = make_address_check(options_);
    }
    std::erase_if(passes_, [&](const auto& one) { return !routes.contains(one.first); });
    bridge_.set_routes(std::move(routes));

    auto states = bridge_.list_routes();
    log_problems(states);
    states_ = std::move(states);
    std::set<std::string> aliases;
    for (const auto& [origin, state] : states_)
        if (wanted_.contains(origin)) aliases.insert(state.alias);
    torrents_.connect_tunnels(aliases);
    if (view != nullptr) close_former_members(*view);
}

std::string Tunnels::renew_pass(const std::string& origin, OriginChoice::Time now) {
    auto& pass = passes_[origin];
    // After a refusal, the clock may have been corrected.
    const bool is_refused = states_.contains(origin) && states_.at(origin).status == kPassRefused;
    const auto due = is_refused ? pass.due - kPassRenewal + std::chrono::seconds{30} : pass.due;
    if (sign_ && (pass.token.empty() || now >= due)) pass = {sign_(origin), now + kPassRenewal};
    return pass.token;
}

void Tunnels::close_former_members(const engine::View& view) {
    std::map<base::WalletId, bool> is_member;
    bridge_.close_callers([&](const tunnel::Caller& caller) {
        if (!caller.wallet) return api::demands_pass(view);
        const auto [known, is_new] = is_member.try_emplace(*caller.wallet);
        if (is_new) {
            const auto wallet = ledger::find_wallet(view.tip->state, *caller.wallet);
            known->second = wallet && !wallet->revoked;
        }
        return !known->second;
    });
    for (const auto& [wallet, stays] : is_member)
        if (!stays)
            log_.write("tunnel_closed",
                       "Closed the tunnels of " + base::text(wallet) + ", which is revoked.",
                       base::Json::object({{"wallet", base::text(wallet)}}));
}

void Tunnels::log_problems(const std::map<std::string, tunnel::RouteState>& states) const {
    for (const auto& [origin, state] : states)
        if (!state.problem.empty() &&
            (!states_.contains(origin) || states_.at(origin).problem != state.problem))
            log_.write("tunnel_failed",
                       "No tunnel to " + origin + ": " + explain_route_problem(state),
                       base::Json::object({{"origin", origin}}));
}

std::vector<std::string> Tunnels::list_refusing() const {
    std::vector<std::string> origins;
    for (const auto& [origin, state] : states_)
        if (state.status == kPassRefused && wanted_.contains(origin)) origins.push_back(origin);
    return origins;
}

std::map<std::string, std::string> Tunnels::list_problems() const {
    std::map<std::string, std::string> problems;
    for (const auto& [origin, state] : states_)
        if (!state.problem.empty() && wanted_.contains(origin))
            problems[origin] = explain_route_problem(state);
    return problems;
}

void Tunnels::describe(api::NodeInfo& info) const {
    std::ranges::copy_if(options_.api_origins, std::back_inserter(info.tunnel_origins),
                         wire::is_https_origin);
    for (auto& peer : info.peers) {
        peer.is_tunnel = is_tunnel(peer.address);
        peer.address = name_peer(peer.address);
    }
    info.failed_tunnels = list_problems();
    info.is_pass_refused = !list_refusing().empty();
}

std::string Tunnels::find_origin(const std::string& alias) const {
    const auto found =
        std::ranges::find(states_, alias, [](const auto& one) { return one.second.alias; });
    return found == states_.end() ? "" : found->first;
}

bool Tunnels::is_tunnel(const std::string& address) const {
    return wire::is_alias(address) || bridge_.find_caller(address);
}

std::string Tunnels::name_peer(const std::string& address) const {
    if (auto origin = find_origin(address); !origin.empty()) return origin;
    const auto caller = bridge_.find_caller(address);
    if (!caller) return address;
    return (caller->contains(':') ? '[' + *caller + ']' : *caller) + ":443";
}

}  // namespace node
