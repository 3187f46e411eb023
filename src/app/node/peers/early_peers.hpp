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

    /// Proves the wallet to all peers, and to those that connect later.  Call it before `greet`.
    void identify(const std::string& link_token);

    /// Prepares for a long time without an engine.  All peers get a `hello`, and only their newest
    /// `identity` and `hello` are kept from now on.  Otherwise they would close the connections.
    void greet(const base::NetworkId& network);
    void add(wire::PeerUp up);
    void remove(wire::PeerId peer) { peers_.erase(peer); }
    /// Returns the message if it is part of an offer and `greet` was called.
    std::optional<wire::SnapshotPart> receive(wire::MessageReceived message);

    [[nodiscard]] bool contains(wire::PeerId peer) const { return peers_.contains(peer); }
    [[nodiscard]] std::vector<wire::PeerUp> connected() const;
    /// The peers of a closed network whose last `hello` was real, or blank.  Requires: `greet` was
    /// called.
    [[nodiscard]] std::vector<wire::PeerUp> admitting() const { return with_answer(true); }
    [[nodiscard]] std::vector<wire::PeerUp> refusing() const { return with_answer(false); }
    /// The events that tell an engine of the connected peers.
    [[nodiscard]] std::vector<wire::SwarmEvent> events() const;

  private:
    struct Peer {
        wire::PeerUp up;
        std::vector<std::string> messages = {};  // from before `greet`
        std::string identity = {};
        std::string hello = {};
        std::optional<bool> admits = {};
        bool has_asked_to_join = false;
    };

    [[nodiscard]] std::vector<wire::PeerUp> with_answer(bool admits) const;

    swarm::TorrentSwarm& torrents_;
    std::string own_identity_;
    std::string own_hello_;  // empty before `greet`
    std::map<wire::PeerId, Peer> peers_;
};

}  // namespace node
