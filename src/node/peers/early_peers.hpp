// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "swarm/torrent_swarm.hpp"
#include "wire/messages.hpp"

namespace node {

/// Keeps the connections of a node that has no engine yet, and the messages that the engine must
/// get later.  Flow control limits their memory.
class EarlyPeers {
  public:
    explicit EarlyPeers(swarm::TorrentSwarm& torrents) : torrents_{torrents} {}

    /// Prepares for a long time without an engine.  All peers get a `hello`, and only their newest
    /// `identity` and `hello` are kept from now on.  Otherwise they would close the connections.
    void greet(const base::NetworkId& network);
    void add(wire::PeerUp up);
    void remove(wire::PeerId peer) { peers_.erase(peer); }
    /// Returns the message if it is part of an offer and `greet` was called.
    std::optional<wire::SnapshotPart> receive(wire::MessageReceived message);

    [[nodiscard]] bool contains(wire::PeerId peer) const { return peers_.contains(peer); }
    [[nodiscard]] std::vector<wire::PeerUp> connected() const;
    /// The events that tell an engine of the connected peers.
    [[nodiscard]] std::vector<wire::SwarmEvent> events() const;

  private:
    struct Peer {
        wire::PeerUp up;
        std::vector<std::string> messages = {};  // from before `greet`
        std::string identity = {};
        std::string hello = {};
    };

    swarm::TorrentSwarm& torrents_;
    std::string own_hello_;  // empty before `greet`
    std::map<wire::PeerId, Peer> peers_;
};

}  // namespace node
