// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "node/event_queue.hpp"
#include "node/heartbeat.hpp"
#include "node/peers/invite_links.hpp"
#include "node/peers/known_peers.hpp"
#include "node/peers/peer_search.hpp"
#include "node/peers/torrent_files.hpp"
#include "node/peers/tunnels.hpp"
#include "swarm/service_channel.hpp"

namespace node {

/// The connection of a node to other nodes: the swarm, its files, and the addresses of peers.  The
/// events of the swarm go to the queue.  Only the loop thread may use this class.
class Network {
  public:
    /// Opens the port.  `node_id` must be 16 random bytes.
    Network(const Options& options, const base::TorrentId& genesis, std::string node_id,
            const store::DataDir& dir, EventQueue& queue, logging::Logger& log);

    /// Returns when the genesis file is in the data directory, or the node was stopped.  Throws
    /// StartupError.
    void download_genesis(const wire::Magnet& link, Heartbeat& heartbeat);
    /// Seeds the genesis file and connects to all known peers.  `link` may be null.
    void join(const chain::ValidBlock& genesis, const std::string& genesis_text,
              const wire::Magnet* link);
    /// A node that has no engine yet must call this often.  Later, `describe` does the same.
    void keep_tunnels();
    /// Returns the events that were taken from the queue before there was an engine.
    std::vector<wire::SwarmEvent> take_early_events() { return std::exchange(early_events_, {}); }
    void set_early_events(std::vector<wire::SwarmEvent> events) {
        early_events_ = std::move(events);
    }

    /// Must be called for each event before the engine gets it.
    void observe(const wire::SwarmEvent& event);
    /// Returns the wallet token if the message is the first request to join of this connection. The
    /// engine must not get it then.
    std::optional<std::string> take_join_request(const wire::MessageReceived& message);
    void disconnect(const engine::Disconnect& what);
    void set_wallet(const engine::SetPeerWallet& what);
    /// Requires: the peer is connected.
    [[nodiscard]] const std::string& address_of(wire::PeerId peer) const {
        return addresses_.at(peer);
    }

    /// `apis` has each ADDRESS:PORT of the node's API.  `view` may be null.
    void describe(api::NodeInfo& info, const engine::View* view,
                  const std::vector<std::string>& apis);
    swarm::TorrentSwarm& torrents() { return torrents_; }
    swarm::ServiceChannel& services() { return services_; }
    Tunnels& tunnels() { return tunnels_; }
    TorrentFiles& files() { return files_; }
    [[nodiscard]] const InviteLinks& links() const { return links_; }

  private:
    void connect_given(const std::vector<std::string>& addresses);
    void connect_to_sites(const engine::View& view, const api::NodeInfo& info);

    const Options& options_;
    const store::DataDir& dir_;
    EventQueue& queue_;
    logging::Logger& log_;
    swarm::TorrentSwarm torrents_;
    swarm::ServiceChannel services_{
        {[this](wire::PeerId peer, std::string bytes) {
             torrents_.send_service(peer, std::move(bytes));
         },
         [this](wire::PeerId peer, std::size_t bytes) { torrents_.release(peer, bytes); }}};
    Tunnels tunnels_{options_, torrents_, log_};
    std::chrono::steady_clock::time_point next_tunnel_update_;
    TorrentFiles files_;
    KnownPeers known_peers_;
    std::shared_ptr<const engine::SiteTable> sites_;  // the last that `known_peers_` has got
    std::set<std::string> refused_addresses_;         // that are in the log
    InviteLinks links_;
    TrackerLog tracker_log_{log_};
    std::map<wire::PeerId, std::string> addresses_;  // of the connected peers
    std::set<wire::PeerId> tunnelled_;
    std::vector<wire::SwarmEvent> early_events_;
    bool is_closed_ = false;
    std::set<wire::PeerId> applicants_;
};

}  // namespace node
