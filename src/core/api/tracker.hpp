// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "base/id.hpp"

namespace api {

inline constexpr std::size_t kTrackerPeersMax = 200;  // of one torrent
inline constexpr std::int64_t kTrackerInterval = 60;  // seconds between announces

/// The BitTorrent tracker for the torrents of a node (BEP 3, 7, 23).  Not thread-safe.
class Tracker {
  public:
    /// Sets the torrents that clients may ask for.  A hash has 20 bytes: v2 info-hashes are
    /// truncated.
    void set_torrents(std::set<std::string> info_hashes);

    struct Announce {
        std::string_view query;
        std::string client;    // IP address of the client
        std::string own_host;  // address of this node that the client used
        int own_port = 0;      // BitTorrent port of this node
        base::Time now;
    };
    /// Remembers the client as a peer and returns the peers of the torrent, this node first.  The
    /// response is bencoded; errors are in `failure reason`.
    std::string announce(const Announce& request);

  private:
    struct Peer {
        std::string address;
        int port = 0;
        auto operator<=>(const Peer&) const = default;
    };
    std::set<std::string> allowed_;
    /// By info-hash: the peers, and when each last announced itself.
    std::map<std::string, std::map<Peer, base::Time>> peers_;
};

}  // namespace api
