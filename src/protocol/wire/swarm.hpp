// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <variant>
#include <vector>

#include "base/id.hpp"

namespace wire {

/// A connection to a peer.  A peer that connects again gets another id.
struct PeerId {
    std::uint64_t value = 0;
    auto operator<=>(const PeerId&) const = default;
};

/// The longest gossip message.  BitTorrent messages can have up to 1 MiB.
inline constexpr std::size_t kMessageBytesMax = 512 * 1024;

/// The complete file FOLDER/NAME.
struct SharedFile {
    std::string name;
    std::string folder;
    std::string torrent;  // content of its v1 or v2 `.torrent` file
};

struct FetchRequest {
    base::TorrentId id;
    std::string name;           // the torrent must contain one file with this name
    std::string folder;         // for the complete file
    std::string torrent;        // content of the `.torrent` file; if empty, peers send it
    std::size_t bytes_max = 0;  // a longer file is refused before its content is fetched
    PeerId from;                // the first peer to ask; 0: any
};

struct PeerUp {
    PeerId peer;
    std::string address;  // HOST:PORT
    std::string node;     // 16 random bytes that the peer chose; not verified
    bool outgoing = false;
    /// IPv4 address, or the first 64 bits of an IPv6 address.  Limits count per group, because one
    /// person can use all addresses of a group.
    std::string address_group;
    base::Hash tls_key = {};  // hash of the key that the peer has proved in the TLS handshake
    /// The peer understands the messages about snapshots and the history behind them.
    bool knows_snapshots = false;
    bool has_snapshot = false;  // it said so in the handshake
    /// The peer understands `new_block` and `new_block_entries`.
    bool knows_new_block = false;
    std::int64_t protocol_version = 1;  // the highest that its program implements, as it says
};
struct PeerDown {
    PeerId peer;
};
struct MessageReceived {
    PeerId peer;
    std::string bytes;
};
/// A long message is arriving, and this much of it is here.  At most one such event per second.
struct MessageProgress {
    PeerId peer;
    std::int64_t bytes = 0;
};
/// The file FOLDER/NAME is complete and on the disk, and its hash is correct.
struct FileFetched {
    base::TorrentId id;
    std::string name;
    std::string folder;
};
struct FetchFailed {
    base::TorrentId id;
    std::string name;
    std::string reason;
};
using SwarmEvent =
    std::variant<PeerUp, PeerDown, MessageReceived, MessageProgress, FileFetched, FetchFailed>;
/// Receives the events, one at a time, on a thread of the swarm.  It must return quickly.
using SwarmSink = std::function<void(SwarmEvent)>;

/// Sends messages and files between the peers of one network.  `swarm::TorrentSwarm` uses
/// BitTorrent, `MemorySwarm` is for tests and simulations.  Any thread may call the functions, and
/// none of them blocks.
class Swarm {
  public:
    virtual ~Swarm() = default;
    /// Sends a message.  Messages to one peer arrive in order.  Does nothing if the peer is no
    /// longer connected.  Requires: at most kMessageBytesMax bytes.
    virtual void send(PeerId peer, std::string message) = 0;
    /// Disconnects a peer that broke a rule.  It may connect again.
    virtual void disconnect(PeerId peer) = 0;
    /// Seeds a complete file.  Another file with the same name is no longer seeded.
    virtual void share(SharedFile file) = 0;
    /// Downloads a file and then seeds it.  FileFetched or FetchFailed follows.
    virtual void fetch(FetchRequest request) = 0;
    /// Stops a download, without an event, or stops seeding a file, which stays on the disk.
    virtual void forget(base::TorrentId id) = 0;
};

}  // namespace wire
