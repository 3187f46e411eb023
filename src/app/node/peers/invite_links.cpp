// SPDX-License-Identifier: Apache-2.0
#include "node/peers/invite_links.hpp"

#include <algorithm>

#include "api/status/node_info.hpp"
#include "http/addresses.hpp"

namespace node {

void InviteLinks::set_addresses(const Options& options, int port,
                                const std::vector<swarm::PeerStats>& connected) {
    auto& addresses = magnet.peers;
    addresses = options.announce;
    if (addresses.empty())
        for (const auto& host : http::addresses_of(options.listen))
            addresses.push_back(host + ':' + std::to_string(port));
    addresses.resize(std::min(addresses.size(), wire::kMagnetPeersMax - LinkPeers::kPeersMax));
    for (auto& address : peers.choose(connected))
        if (std::ranges::find(addresses, address) == addresses.end())
            addresses.push_back(std::move(address));
}

void InviteLinks::set_final(const engine::View* view) {
    if (view == nullptr || view->final == nullptr || view->final->height().value == 0) return;
    magnet.final = wire::FinalBlock{view->final->height(), view->final->id()};
}

std::string InviteLinks::link_with_note() const {
    if (!wire::works_only_locally(magnet)) return link();
    return link() + '\n' + api::kLocalLinkNote;
}

std::string InviteLinks::v1_link(const std::vector<std::string>& apis) const {
    auto with_trackers = magnet;
    with_trackers.origins.clear();  // other BitTorrent clients open no tunnels
    for (const auto& address : apis)
        with_trackers.trackers.push_back("http://" + address + "/announce");
    return wire::write_v1_magnet(genesis_v1, with_trackers);
}

}  // namespace node
