// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "wire/swarm.hpp"

namespace swarm {

/// The first 20 bytes of an info-hash, by which peers and trackers name a torrent.
using ShortHash = std::string;
inline ShortHash short_hash(const base::TorrentId& id) {
    return ShortHash{base::view(id.hash).substr(0, 20)};
}

/// The torrents of attached files.  They share the port and the limits of the swarm, but it neither
/// encrypts nor announces them, and the engine does not learn of them.  Any thread may call the
/// functions, some of which wait for the thread of libtorrent.
class AttachmentTorrents {
  public:
    struct Events {
        std::set<ShortHash> ready;      // seeds that accept peers from now on
        std::set<ShortHash> complete;   // downloads that are checked and written, but not synced
        std::set<ShortHash> failed;     // because of the disk
        std::set<ShortHash> requested;  // by peers, but not loaded; they try again
    };
    struct Progress {
        std::int64_t bytes = 0;  // that have arrived
        bool has_peers = false;
        bool is_damaged = false;  // a seed has found a wrong piece in its file
    };

    virtual ~AttachmentTorrents() = default;

    /// `wake` is called after each event, with a lock held.  It must not block.
    virtual void open(std::function<void()> wake) = 0;
    /// Removes all torrents.  `wake` is not called after this returns.
    virtual void close() = 0;
    virtual Events take_events() = 0;

    // These two return false if the torrent is not valid, or is loaded already.
    /// `torrent` is the content of a v1 or v2 `.torrent` file.
    virtual bool seed(const std::string& torrent, const std::string& folder,
                      const std::vector<wire::PeerId>& peers) = 0;
    virtual bool fetch(const base::TorrentId& id, const std::string& folder,
                       const std::vector<wire::PeerId>& peers) = 0;
    virtual void dial(const ShortHash& torrent, const std::vector<wire::PeerId>& peers) = 0;
    /// Leaves the file on the disk.
    virtual void remove(const ShortHash& torrent) = 0;
    [[nodiscard]] virtual std::map<ShortHash, Progress> progress() const = 0;

    /// Includes strangers.
    [[nodiscard]] virtual std::vector<wire::PeerId> peers() const = 0;
    /// Returns true if this node has opened the connection, so it can open another one.  Otherwise
    /// the peer may be behind NAT.
    [[nodiscard]] virtual bool has_dialled(wire::PeerId peer) const = 0;
};

}  // namespace swarm
