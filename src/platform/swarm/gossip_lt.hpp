// SPDX-License-Identifier: Apache-2.0
// Internal to the module: the plugins for libtorrent.  Unless a comment says otherwise, everything
// here is used only on libtorrent's network thread.
#pragma once
#include <atomic>
#include <chrono>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <utility>

#include <libtorrent/extensions.hpp>
#include <libtorrent/io_context.hpp>
#include <libtorrent/peer_connection_handle.hpp>
#include <libtorrent/torrent_handle.hpp>

#include "swarm/connections_lt.hpp"
#include "swarm/handled_messages.hpp"
#include "swarm/tls.hpp"
#include "swarm/torrent_swarm.hpp"
#include "wire/swarm.hpp"

namespace swarm {

using Clock = std::chrono::steady_clock;
inline std::int64_t now_ms() {
    return Clock::now().time_since_epoch() / std::chrono::milliseconds{1};
}

class GossipPeer;

/// What the connections share with the rest of the swarm.  Each connection keeps it alive, because
/// libtorrent closes the last ones after the session has ended.
struct SharedState {
    explicit SharedState(std::size_t connections_per_address)
        : connections{static_cast<std::int64_t>(connections_per_address)} {}

    const TlsIdentity identity;
    bool releases_messages = false;     // see SwarmOptions
    std::int64_t protocol_version = 1;  // see SwarmOptions
    base::TorrentId genesis;
    std::string node_id;
    wire::SwarmSink sink;
    int port = 0;                       // on which this node listens
    lt::io_context* context = nullptr;  // of the network thread

    std::map<wire::PeerId, std::weak_ptr<GossipPeer>> peers;
    std::map<wire::PeerId, lt::tcp::endpoint> listening;  // where peers listen, as far as known
    Connections connections;
    std::int64_t queued_since_check = 0;  // bytes of messages for strangers
    std::uint64_t next_peer = 1;
    bool has_genesis_file = false;
    HandledMessages handled;  // any thread may use it

    // Any thread may use the rest with the mutex.
    std::mutex mutex;
    std::map<wire::PeerId, PeerStats> stats;
    std::map<wire::PeerId, lt::tcp::endpoint> endpoints;   // where connected peers listen
    std::map<lt::tcp::endpoint, Clock::time_point> lost;   // when the connection broke
    std::map<lt::tcp::endpoint, Clock::time_point> avoid;  // do not dial until this time
    /// The result of each connection attempt.  Empty as soon as the genesis file is complete.
    std::map<lt::tcp::endpoint, std::string> attempts;
    std::atomic<bool> has_new_peer = false;  // the poll thread sets it to false
    std::atomic<bool> has_snapshot = false;  // for the handshake
    /// The limit of the newest download.  Only a snapshot can be longer than any segment.
    std::atomic<std::int64_t> last_fetch_bytes = 0;

    void count_bytes(wire::PeerId peer, std::int64_t in, std::int64_t out) {
        const std::scoped_lock lock{mutex};
        const auto at = stats.find(peer);
        if (at == stats.end()) return;
        at->second.bytes_in += in;
        at->second.bytes_out += out;
    }

    void set_attempt(const lt::tcp::endpoint& endpoint, std::string outcome) {
        const std::scoped_lock lock{mutex};
        if (has_genesis_file) return attempts.clear();
        if (attempts.size() < kAttemptsMax || attempts.contains(endpoint))
            attempts[endpoint] = std::move(outcome);
    }
    static constexpr std::size_t kAttemptsMax = 64;

    /// Passes an event to the sink.  Any thread may call this.
    void send_event(wire::SwarmEvent event) {
        const std::scoped_lock lock{sink_mutex};
        sink(std::move(event));
    }
    std::mutex sink_mutex;
};

/// Creates the plugin for the genesis torrent.
std::shared_ptr<lt::torrent_plugin> make_gossip_plugin(std::shared_ptr<SharedState> state);
/// Creates the plugin for all other torrents.
std::shared_ptr<lt::torrent_plugin> make_segment_plugin(std::shared_ptr<SharedState> state);

/// Switches off Nagle's algorithm, which libtorrent does not do.  It would delay each short message
/// by 40 ms.
void set_no_delay(lt::peer_connection_handle& connection);

/// See wire::PeerUp::address_group.
std::string address_group_of(const lt::address& address);

void send_to(SharedState& state, wire::PeerId peer, std::string message);
std::int64_t queued_bytes(const SharedState& state, wire::PeerId peer);
bool knows_services(const SharedState& state, wire::PeerId peer);
void send_window_update(SharedState& state, wire::PeerId peer);
/// Disconnects a peer that broke a rule.
void disconnect_after_fault(SharedState& state, wire::PeerId peer);

}  // namespace swarm
