// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "wire/swarm.hpp"

namespace wire {

class MemorySwarm;

/// Returns when the copies of a message arrive, in milliseconds from now.  If the list is empty,
/// the message is lost.
using DeliveryModel =
    std::function<std::vector<std::int64_t>(const std::string& from, const std::string& to)>;

/// The network between several MemorySwarms: their connections, the events that have not arrived
/// yet, the files of all nodes, and the time.  An event arrives only when `deliver` is called, so a
/// test or a simulation controls time and order.
class MemoryNetwork {
  public:
    /// Connects A to B.  Does nothing if they are connected already.
    void connect(MemorySwarm& a, MemorySwarm& b);
    void disconnect(MemorySwarm& a, MemorySwarm& b);
    /// Delivers the oldest event that is due.  Returns false if there is none.
    bool deliver();
    void deliver_all();
    [[nodiscard]] std::size_t pending() const { return pending_.size(); }

    /// Without a model, each message arrives once, in order and without delay.
    void set_delivery(DeliveryModel model) { delivery_ = std::move(model); }
    [[nodiscard]] std::int64_t now() const { return now_; }  // milliseconds
    /// Does nothing if `now` is in the past.
    void advance_to(std::int64_t now) { now_ = std::max(now_, now); }
    /// Returns when the next event is due, or nothing if there is none.
    [[nodiscard]] std::optional<std::int64_t> next_due() const;

    void write(const std::string& folder, const std::string& name, std::string bytes);
    /// Returns null if the file does not exist.
    [[nodiscard]] const std::string* read(const std::string& folder, const std::string& name) const;

  private:
    friend class MemorySwarm;
    struct PendingEvent {
        MemorySwarm* to;
        SwarmEvent event;
    };
    void post(MemorySwarm* to, SwarmEvent event, std::int64_t delay = 0);

    /// By time, then in the order of `post`.
    std::map<std::pair<std::int64_t, std::uint64_t>, PendingEvent> pending_;
    std::map<std::pair<std::string, std::string>, std::string> files_;  // by folder and name
    DeliveryModel delivery_;
    std::int64_t now_ = 0;
    std::uint64_t next_event_ = 0;
    std::uint64_t next_peer_ = 1;
};

/// A swarm in memory for one thread.  It calls the sink from `MemoryNetwork::deliver`.  A download
/// is complete as soon as a connected node shares the file.  When a connection closes, the messages
/// that have not arrived yet are lost.
class MemorySwarm final : public Swarm {
  public:
    MemorySwarm(MemoryNetwork& net, std::string node, SwarmSink sink);
    ~MemorySwarm() override;
    MemorySwarm(const MemorySwarm&) = delete;
    MemorySwarm& operator=(const MemorySwarm&) = delete;

    void send(PeerId peer, std::string message) override;
    void disconnect(PeerId peer) override;
    void share(SharedFile file) override;
    void fetch(FetchRequest request) override;
    void forget(base::TorrentId id) override;

    /// What peers see in PeerUp.  Nothing is encrypted, but no node can show the key of another
    /// one.
    [[nodiscard]] base::Hash tls_key() const { return base::sha256(node_); }
    std::string address_group;  // by default, each node has its own

  private:
    friend class MemoryNetwork;
    struct Connection {
        MemorySwarm* peer;
        PeerId own_id;  // of this node, at the peer
    };
    void fetch_from_peers();
    void copy_file(const FetchRequest& request, const SharedFile& file);

    MemoryNetwork& net_;
    std::string node_;
    SwarmSink sink_;
    std::map<PeerId, Connection> connections_;
    std::map<base::TorrentId, SharedFile> shared_;
    std::map<base::TorrentId, FetchRequest> requests_;
};

}  // namespace wire
