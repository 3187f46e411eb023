// SPDX-License-Identifier: Apache-2.0
#include "node/peers/link_peers.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "http/addresses.hpp"
#include "wire/magnet.hpp"

namespace node {

std::vector<std::string> LinkPeers::choose(const std::vector<swarm::PeerStats>& connected) {
    std::erase_if(members_, [&](wire::PeerId peer) {
        return std::ranges::find(connected, peer, &swarm::PeerStats::peer) == connected.end();
    });
    struct Candidate {
        std::string address;
        std::string group;
    };
    // The best candidate has the lowest key.  Older connections have lower ids.
    std::map<std::tuple<bool, bool, bool, wire::PeerId>, Candidate> ranked;
    for (const auto& peer : connected) {
        const auto ip = http::parse_ip_address(peer.address);
        if (!ip || ip->scope == http::Scope::local || !wire::is_host_port(peer.address)) continue;
        const bool is_member = members_.contains(peer.peer);
        if (!peer.outgoing && !is_member) continue;
        ranked[{ip->scope != http::Scope::global, !peer.outgoing, !is_member, peer.peer}] = {
            peer.address, ip->group};
    }
    std::vector<std::string> chosen;
    std::set<std::string> groups;
    for (const auto& [rank, candidate] : ranked)
        if (chosen.size() < kPeersMax && groups.insert(candidate.group).second)
            chosen.push_back(candidate.address);
    return chosen;
}

}  // namespace node
