// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <set>
#include <string>
#include <vector>

#include "swarm/torrent_swarm.hpp"

namespace node {

/// Chooses the peers that a magnet link names, so that the link also works if this node is offline
/// or behind a NAT.
///
/// Anyone can connect and claim a port.  So a peer qualifies only if this node has reached it, or
/// if it has proved a wallet.  The second case is for the first node of a network, which opens no
/// connections.  Members and older connections have priority, and each address group gets one
/// slot, so that a stranger cannot fill the link by opening many ports.
class LinkPeers {
  public:
    static constexpr std::size_t kPeersMax = 4;

    /// Records that a peer has proved a wallet.  Returns true the first time.
    bool mark_member(wire::PeerId peer) { return members_.insert(peer).second; }
    /// Returns HOST:PORT of the chosen peers.  Forgets peers that are no longer connected.
    std::vector<std::string> choose(const std::vector<swarm::PeerStats>& connected);

  private:
    std::set<wire::PeerId> members_;
};

}  // namespace node
