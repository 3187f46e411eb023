// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "wire/swarm.hpp"

namespace swarm {

class AttachmentTorrents;

struct SwarmOptions {
    std::string listen = "0.0.0.0";  // "::" is all IPv6 and IPv4 addresses
    int port = 0;                    // 0: the first free one of 6881 to 6891; -1: any free port
    base::TorrentId genesis;
    std::string node_id;  // 16 random bytes
    /// Limit for those that strangers open.  This node opens at most four times as many.
    std::size_t connections_per_address = 16;
    /// True: the owner calls `release` for each message.  False: the sink has handled it when it
    /// returns.
    bool releases_messages = false;
    std::vector<std::string> trackers;
    std::int64_t upload_limit = 0;    // KiB per second, 0: none
    std::int64_t download_limit = 0;  // KiB per second, 0: none
    bool dht = false;                 // publishes the info-hash in the public DHT
    bool lsd = false;                 // announces it in the local network
    bool upnp = false;                // asks the router to forward the port
    /// Searches the local network while no address that was passed to `connect` answers.  Has no
    /// effect if `listen` is a loopback address.
    bool local_search = false;
    std::int64_t protocol_version = 1;  // the highest that this program implements
    /// Decides for each IP:PORT that `connect_announced` leads to, whenever it would be dialled.
    /// Any thread may call it.
    std::function<bool(const std::string&)> may_dial = [](const std::string&) { return false; };
};

/// The folder of a data directory with the files that a closed network seeds.
inline constexpr const char* kEncryptedFolder = "encrypted";

struct EncryptionOptions {
    std::string home;         // data directory, which contains all files that are shared
    std::string public_file;  // the name of the only file that is not encrypted
    std::string mirror;       // a folder with encrypted files, which need no download; may be empty
    std::int64_t reserve_bytes = 0;                // of the disk, which encrypted copies leave free
    std::function<void(const std::string&)> warn;  // is called on threads of the swarm
};

/// The contents of .torrent files.
using TorrentsByName = std::map<std::string, std::shared_ptr<const std::string>>;

struct PeerStats {
    wire::PeerId peer;
    std::string node;     // hex
    std::string address;  // HOST:PORT
    bool outgoing = false;
    std::int64_t bytes_in = 0;  // of gossip messages
    std::int64_t bytes_out = 0;
    std::int64_t protocol_version = 1;  // see wire::PeerUp
};

struct TorrentStats {
    std::string name;
    std::string id;  // hex info-hash
    int version = 2;
    std::int64_t done = 0;
    std::int64_t total = 0;
    std::int64_t down = 0;  // bytes per second
    std::int64_t up = 0;
    std::int64_t downloaded = 0;  // bytes since the start, without protocol overhead
    std::int64_t uploaded = 0;
    std::int64_t peers = 0;
    bool seeding = false;
    double progress = 0;  // 0 to 1
};

/// The result of the last attempt to connect to an address.
struct DialAttempt {
    std::string address;  // HOST:PORT
    std::string outcome;  // such as "Connection refused"
};

/// The result of the last announce of the genesis torrent to a tracker.
struct TrackerResult {
    std::string url;
    std::string error;  // empty if it has worked; the tracker can choose this text
};

struct SwarmStats {
    std::vector<PeerStats> peers;
    std::vector<TorrentStats> torrents;
};

/// The progress of a download that begins with the end of the file.
struct FetchedEnd {
    std::string path;             // of the file; it changes when the file is complete
    std::int64_t file_bytes = 0;  // 0 until a peer has sent the metadata
    std::int64_t bytes = 0;       // at the end of the file that can be read
};

/// The swarm of a node, with libtorrent.  Gossip messages are a BEP 10 extension (`jc_gossip`) on
/// the connections of the genesis torrent.  They are encrypted with TLS 1.3.  Uses TCP only.
///
/// A file is downloaded to `FOLDER/.fetch-…/` and moved to FOLDER/NAME when it is complete.  So a
/// malicious torrent cannot change other files of FOLDER, and an older file with this name stays
/// complete until then.  After a crash, the next fetch continues the download.
///
/// Every PeerUp is followed by one PeerDown, at the latest from the destructor.
class TorrentSwarm final : public wire::Swarm {
  public:
    /// Throws std::runtime_error if the port is in use.
    TorrentSwarm(SwarmOptions options, wire::SwarmSink sink);
    /// Blocks until the threads of libtorrent have ended.
    ~TorrentSwarm() override;

    /// An empty message is a heartbeat: the peer gets no MessageReceived.
    void send(wire::PeerId peer, std::string message) override;
    /// Like `send`, but drops the message if wire::kPushQueueBytes already wait for the peer.
    void push(wire::PeerId peer, std::string message);
    /// Like `push`, but also drops the message if the peer does not understand `service`.
    void send_service(wire::PeerId peer, std::string message);
    /// The peer may connect again.  But if this node opened the connection, it does not open
    /// another one for ten minutes.
    void disconnect(wire::PeerId peer) override;
    /// Says which wallet the peer has proved, if any.  See wire::Slots.
    void set_wallet(wire::PeerId peer, std::optional<base::WalletId> wallet);
    /// Says that a message of this length has been handled, so that the peer may send more.
    void release(wire::PeerId peer, std::size_t message_bytes);
    /// What peers see in wire::PeerUp::tls_key.
    [[nodiscard]] base::Hash tls_key() const;
    /// Throws std::invalid_argument if the torrent does not contain exactly the file `file.name`.
    void share(wire::SharedFile file) override;
    void fetch(wire::FetchRequest request) override;
    /// Also stops seeding the v1 torrent of the file.
    void forget(base::TorrentId id) override;
    /// Stops a download.  Does nothing if the file is complete.
    void cancel(base::TorrentId id);
    /// Makes a download prefer the last pieces that it lacks.  Call it again and again, with the
    /// `bytes` of the previous result.  They grow by at most 16 pieces in one call.  Blocks like
    /// `stats`.
    FetchedEnd fetch_from_end(base::TorrentId id, std::int64_t known_bytes);
    /// From now on, all files travel encrypted, and only peers with a wallet get their keys.  The
    /// other functions still take and report plain files, but a download is not seeded.  Requires:
    /// the genesis file is complete, and no other thread uses this object.
    void encrypt_files(EncryptionOptions options);
    /// Returns true while a shared file waits for its encrypted copy.
    [[nodiscard]] bool is_encrypting(base::TorrentId id) const;
    [[nodiscard]] TorrentsByName encrypted_torrents() const;

    AttachmentTorrents& attachments();

    /// Sets what peers that connect from now on see in wire::PeerUp::has_snapshot.
    void announce_snapshot(bool has_snapshot);

    /// Connects to HOST:PORT, and again whenever the connection is lost.  The genesis torrent can
    /// be added later.
    void connect(const std::string& host_port);
    /// Like `connect`, for addresses that others have chosen.  They replace those of the last call.
    void connect_announced(const std::set<std::string>& addresses);
    /// Returns those of them that lead only to what SwarmOptions::may_dial refuses.
    [[nodiscard]] std::set<std::string> list_refused() const;
    /// Like `connect`, for aliases of tunnels.  They replace those of the last call.
    void connect_tunnels(const std::set<std::string>& aliases);
    /// Returns the result for each address that was passed to `connect`.  This explains why the
    /// genesis file has not arrived.  After it is complete, the results are no longer kept.
    [[nodiscard]] std::vector<DialAttempt> attempts() const;
    /// Leaves out the trackers that have no result yet.  Blocks like `stats` if there are trackers.
    [[nodiscard]] std::vector<TrackerResult> tracker_results() const;
    [[nodiscard]] int port() const;
    /// Blocks for some milliseconds, until the thread of libtorrent has answered.
    [[nodiscard]] SwarmStats stats() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace swarm
