// SPDX-License-Identifier: Apache-2.0
#pragma once
#include "swarm/torrent_swarm.hpp"

namespace swarm {

/// The functions of TorrentSwarm as they are in an open network.  A closed network uses them for
/// its encrypted files.
class PlainSwarm {
  public:
    virtual ~PlainSwarm() = default;

    virtual void send(wire::PeerId peer, std::string message) = 0;
    virtual void release(wire::PeerId peer, std::size_t message_bytes) = 0;
    virtual void share(wire::SharedFile file) = 0;
    virtual void fetch(wire::FetchRequest request) = 0;
    virtual FetchedEnd fetch_from_end(const base::TorrentId& id, std::int64_t known_bytes) = 0;
    virtual void forget(const base::TorrentId& id) = 0;
    virtual void cancel(const base::TorrentId& id) = 0;
    [[nodiscard]] virtual SwarmStats stats() const = 0;
    /// Gives an event to the owner of the swarm.
    virtual void report(wire::SwarmEvent event) = 0;
};

}  // namespace swarm
