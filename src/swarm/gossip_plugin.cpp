// SPDX-License-Identifier: Apache-2.0
// Gossip messages are a BEP 10 extension on the BitTorrent connections of the genesis torrent.
//
// libtorrent is made for downloads, so it does not keep complete nodes connected by itself:
// - It closes connections between two seeds.  `can_disconnect` refuses this.
// - It never connects again to a peer that it knows as a seed.  So a complete node hides from
//   libtorrent that its peers are complete (`hides_pieces`), and on_disconnect() clears the mark
//   that a peer got before.
// - A connection that breaks without a message is noticed by TCP only after minutes.  Heartbeats
//   detect it within seconds.
//
// Against abuse, a message that is too long is refused before it is buffered, the rates of each
// connection and the connections of each address are limited, and a peer that does not read is
// disconnected before its queue takes too much memory.
//
// A node can claim any id.  So no connection is closed or refused because of an id, and two nodes
// that dial each other at the same time keep two connections.
#include <libtorrent/bdecode.hpp>
#include <libtorrent/deadline_timer.hpp>
#include <libtorrent/entry.hpp>
#include <libtorrent/error_code.hpp>
#include <libtorrent/peer_connection.hpp>
#include <libtorrent/socket.hpp>
#include <libtorrent/torrent_peer.hpp>

#include <algorithm>
#include <deque>

#include "base/bucket.hpp"
#include "base/hash.hpp"
#include "swarm/gossip_lt.hpp"

namespace swarm {

using std::chrono::milliseconds;
using std::chrono::seconds;

namespace {

constexpr const char* kExtension = "jc_gossip";
constexpr int kLocalId = 20;  // of incoming messages; libtorrent uses 1, 2, 3, 4, 7 and 8
constexpr int kVersion = 1;
constexpr int kSendBufferMax = 64 * 1024;         // bytes in libtorrent's buffer of a connection
constexpr std::size_t kQueueBytesMax = 16 << 20;  // bytes in our queue of a connection
constexpr seconds kSilenceMax{10};
constexpr seconds kHeartbeat{3};
constexpr seconds kStallMax{30};        // without progress of the queue or of an incoming message
constexpr seconds kAvoid{600};          // before we dial a peer again that broke a rule
constexpr milliseconds kBufferPoll{2};  // between two looks at libtorrent's buffer
constexpr std::size_t kLostMax = 64;
constexpr std::int64_t kBytesPerSecond = 20'000'000;
constexpr std::int64_t kBytesBurst = 64'000'000;
constexpr std::int64_t kMessagesPerSecond = 5'000;
constexpr std::int64_t kMessagesBurst = 20'000;

std::int64_t now_ms() {
    using std::chrono::duration_cast;
    return duration_cast<milliseconds>(Clock::now().time_since_epoch()).count();
}

std::string text(const lt::tcp::endpoint& endpoint) {
    const auto address = endpoint.address();
    const std::string host = address.to_string();
    return (address.is_v6() ? '[' + host + ']' : host) + ':' + std::to_string(endpoint.port());
}

/// Returns true if libtorrent closes a connection only because it does not need it for a download.
bool is_without_use(const lt::error_code& why) {
    return why == lt::errors::upload_upload_connection ||
           why == lt::errors::uninteresting_upload_peer || why == lt::errors::torrent_finished ||
           why == lt::errors::timed_out_no_interest || why == lt::errors::timed_out_no_request;
}

}  // namespace

/// A connection of the genesis torrent.  It is up as soon as the peer has sent the handshake of our
/// extension.  Other BitTorrent clients can connect too, but never are up.
class GossipPeer final : public lt::peer_plugin, public std::enable_shared_from_this<GossipPeer> {
  public:
    GossipPeer(std::shared_ptr<SharedState> state, lt::peer_connection_handle connection)
        : state_{std::move(state)}, connection_{std::move(connection)}, id_{state_->next_peer++} {
        if (connection_.is_outgoing()) state_->listening[id_] = connection_.remote();
    }

    lt::string_view type() const override { return kExtension; }
    /// libtorrent calls this only for outgoing connections.
    void on_connected() override {
        set_no_delay(connection_);
        set_attempt("connected, but the peer has not sent the file yet");
        if (!state_->dialled_limits.add(id_, address_group_of(connection_)))
            close(lt::errors::too_many_connections, true);  // do not dial it again at once
    }
    /// libtorrent calls this also for incoming connections, before it sends anything.
    bool on_handshake(lt::span<char const>) override {
        set_no_delay(connection_);
        if (!connection_.is_outgoing() &&
            !state_->gossip_limits.add(id_, address_group_of(connection_)))
            close(lt::errors::too_many_connections);
        return true;
    }
    void add_handshake(lt::entry& handshake) override {
        // libtorrent often omits the port with IPv6 and behind a NAT.  Without it, the peer cannot
        // tell others where this node listens.
        if (connection_.is_outgoing())
            handshake.dict().emplace("p", lt::entry::integer_type{state_->port});
        handshake["m"][kExtension] = kLocalId;
        auto& ours = handshake["jc"];
        ours["v"] = kVersion;
        ours["net"] = std::string{base::view(state_->genesis.hash)};
        ours["node"] = state_->node_id;
    }
    bool on_extension_handshake(const lt::bdecode_node& handshake) override;
    bool on_extended(int length, int id, lt::span<char const> body) override;
    void on_disconnect(const lt::error_code& why) override {
        // A peer that does not have this torrent closes the connection at once.
        const bool closed =
            why == boost::asio::error::eof || why == boost::asio::error::connection_reset;
        set_attempt(closed ? "the peer closed the connection; it may belong to another network, or "
                             "too many nodes connect from your address"
                           : why.message());
        const auto native = connection_.native_handle();
        if (native && native->peer_info_struct() != nullptr) native->peer_info_struct()->seed = 0;
        state_->gossip_limits.remove(id_);
        state_->dialled_limits.remove(id_);
        state_->listening.erase(id_);
        go_down();
    }
    bool can_disconnect(const lt::error_code& why) override { return !up_ || !is_without_use(why); }
    bool on_have_all() override { return hides_pieces(); }
    bool on_bitfield(const lt::bitfield&) override { return hides_pieces(); }
    bool on_have(lt::piece_index_t) override { return hides_pieces(); }
    void tick() override;

    void send(std::string message);
    void disconnect_after_fault();

  private:
    void set_attempt(std::string outcome) {
        if (connection_.is_outgoing())
            state_->set_attempt(connection_.remote(), std::move(outcome));
    }
    [[nodiscard]] bool hides_pieces() const {
        return state_->has_genesis_file && !is_other_client_;
    }
    void set_listening_address(const lt::bdecode_node& handshake);
    void go_up(const std::string& node);
    void go_down(bool reconnect = true);
    void send_queue();
    void send_queue_later();
    void write(const std::string& message);
    void close(lt::error_code why, bool is_fault_of_peer = false);

    std::shared_ptr<SharedState> state_;
    lt::peer_connection_handle connection_;
    wire::PeerId id_;
    int remote_id_ = 0;  // of our extension at the peer
    bool up_ = false;
    bool is_other_client_ = false;
    bool has_timer_ = false;  // it will call send_queue()
    std::deque<std::string> queue_;
    std::size_t queue_bytes_ = 0;
    Clock::time_point last_received_ = Clock::now();
    Clock::time_point last_sent_ = Clock::now();
    Clock::time_point last_progress_ = Clock::now();  // when the queue last got shorter
    Clock::time_point message_begin_;                 // of a message that is not complete yet
    bool has_partial_message_ = false;
    base::Bucket bytes_{kBytesPerSecond, kBytesBurst, now_ms()};
    base::Bucket messages_{kMessagesPerSecond, kMessagesBurst, now_ms()};
};

/// Always returns true.  libtorrent would otherwise remove the plugin, and the connection would no
/// longer be counted.
bool GossipPeer::on_extension_handshake(const lt::bdecode_node& handshake) {
    if (up_) return true;  // BEP 10 allows several handshakes
    is_other_client_ = true;
    if (handshake.type() != lt::bdecode_node::dict_t) return true;
    if (!connection_.is_outgoing()) set_listening_address(handshake);
    const auto ids = handshake.dict_find_dict("m");
    const auto theirs = handshake.dict_find_dict("jc");
    if (!ids || !theirs) return true;
    const auto id = ids.dict_find_int_value(kExtension, 0);
    const std::string net{theirs.dict_find_string_value("net")};
    const std::string node{theirs.dict_find_string_value("node")};
    if (id < 1 || id > 255 || theirs.dict_find_int_value("v", 0) != kVersion ||
        net != base::view(state_->genesis.hash) || node.size() != 16)
        return true;
    is_other_client_ = false;
    if (connection_.is_outgoing() && node == state_->node_id) {
        close(lt::errors::self_connection, true);
        return true;
    }
    remote_id_ = static_cast<int>(id);
    go_up(node);
    return true;
}

/// Stores the address at which an incoming peer listens, with the port that it names.
///
/// libtorrent closes an incoming connection if there is another one with the same address and port.
/// But all nodes behind one NAT may name the same port, and a malicious node can name any port.
/// libtorrent does not compare the port if it is already set.
void GossipPeer::set_listening_address(const lt::bdecode_node& handshake) {
    auto listening = connection_.remote();
    const auto port = handshake.dict_find_int_value("p", 0);
    if (port > 0 && port < 65'536) listening.port(static_cast<unsigned short>(port));
    const bool is_known = std::ranges::any_of(
        state_->listening, [&](const auto& other) { return other.second == listening; });
    state_->listening[id_] = listening;
    const auto native = connection_.native_handle();
    if (is_known && native && native->peer_info_struct() != nullptr)
        native->peer_info_struct()->port = listening.port();
}

void GossipPeer::go_up(const std::string& node) {
    set_no_delay(connection_);
    up_ = true;
    last_received_ = last_sent_ = last_progress_ = Clock::now();
    state_->peers[id_] = weak_from_this();
    const auto listening = state_->listening.at(id_);
    const std::string address = text(listening);
    {
        const std::scoped_lock lock{state_->mutex};
        state_->stats[id_] = {id_, base::hex(node), address, connection_.is_outgoing(), 0, 0};
        state_->endpoints[id_] = listening;
        state_->lost.erase(listening);
    }
    state_->has_new_peer = true;
    state_->send_event(
        wire::PeerUp{id_, address, node, connection_.is_outgoing(), address_group_of(connection_)});
}

void GossipPeer::go_down(bool reconnect) {
    if (!up_) return;
    up_ = false;
    queue_.clear();
    queue_bytes_ = 0;
    state_->peers.erase(id_);
    {
        const std::scoped_lock lock{state_->mutex};
        state_->stats.erase(id_);
        if (reconnect && state_->lost.size() < kLostMax)
            state_->lost[state_->endpoints[id_]] = Clock::now();
        state_->endpoints.erase(id_);
    }
    state_->send_event(wire::PeerDown{id_});
}

/// If it is the fault of the peer, libtorrent waits longer each time before it dials the address
/// again.
void GossipPeer::close(lt::error_code why, bool is_fault_of_peer) {
    if (connection_.native_handle())
        connection_.disconnect(why, lt::operation_t::bittorrent,
                               is_fault_of_peer ? lt::peer_connection_interface::peer_error
                                                : lt::peer_connection_interface::normal);
}

/// No peer is banned, because ids can be claimed and addresses can be shared.  But if we dialled
/// this peer, we do not dial its address again for some time.
void GossipPeer::disconnect_after_fault() {
    if (connection_.is_outgoing()) {
        const std::scoped_lock lock{state_->mutex};
        state_->avoid[connection_.remote()] = Clock::now() + kAvoid;
    }
    go_down(false);
    close(lt::errors::invalid_message, true);
}

/// libtorrent calls this again for the same message as more of it arrives.
bool GossipPeer::on_extended(int length, int id, lt::span<char const> body) {
    if (id != kLocalId || !up_) return false;
    if (length < 0 || static_cast<std::size_t>(length) > wire::kMessageBytesMax) {
        disconnect_after_fault();
        return true;
    }
    last_received_ = Clock::now();
    if (body.size() < length) {
        if (!std::exchange(has_partial_message_, true)) message_begin_ = last_received_;
        return true;
    }
    has_partial_message_ = false;
    if (!bytes_.take(length, now_ms()) || !messages_.take(1, now_ms())) {
        disconnect_after_fault();
        return true;
    }
    state_->count_bytes(id_, length, 0);
    if (length == 0) return true;  // a heartbeat
    state_->send_event(
        wire::MessageReceived{id_, std::string{body.data(), static_cast<std::size_t>(length)}});
    return true;
}

void GossipPeer::send(std::string message) {
    if (!up_) return;
    if (queue_.empty()) last_progress_ = Clock::now();
    queue_bytes_ += message.size();
    queue_.push_back(std::move(message));
    if (queue_bytes_ > kQueueBytesMax) {
        go_down();
        return close(lt::errors::no_memory);
    }
    send_queue();
}

/// Gives libtorrent only as much as it can send soon.  Its buffer has no limit, and with a rate
/// limit a long buffer delays everything else.
void GossipPeer::send_queue() {
    while (!queue_.empty()) {
        const auto native = connection_.native_handle();
        if (!native || connection_.is_disconnecting()) return;
        if (native->send_buffer_size() >= kSendBufferMax) return send_queue_later();
        const std::string message = std::move(queue_.front());
        queue_.pop_front();
        queue_bytes_ -= message.size();
        write(message);
    }
}

/// libtorrent does not report when it has sent something, and calls tick() only once per second.
void GossipPeer::send_queue_later() {
    if (std::exchange(has_timer_, true)) return;
    const auto timer = std::make_shared<lt::deadline_timer>(*state_->context);
    timer->expires_after(kBufferPoll);
    timer->async_wait([timer, weak = weak_from_this()](const lt::error_code& why) {
        const auto self = weak.lock();
        if (why || self == nullptr) return;
        self->has_timer_ = false;
        try {
            self->send_queue();
        } catch (...) {  // on this thread, an exception would end the process
            self->close(lt::errors::no_memory);
        }
    });
}

void GossipPeer::write(const std::string& message) {
    constexpr char kExtended = 20;  // BEP 10
    const auto length = static_cast<std::uint32_t>(message.size() + 2);
    std::string frame;
    frame.reserve(message.size() + 6);
    for (const unsigned shift : {24U, 16U, 8U, 0U})
        frame += static_cast<char>((length >> shift) & 255U);
    frame += kExtended;
    frame += static_cast<char>(remote_id_);
    frame += message;
    connection_.send_buffer(frame.data(), static_cast<int>(frame.size()));
    last_progress_ = last_sent_ = Clock::now();
    state_->count_bytes(id_, 0, static_cast<std::int64_t>(message.size()));
}

void GossipPeer::tick() {
    if (!up_) return;
    const auto now = Clock::now();
    const bool queue_stalled = !queue_.empty() && now - last_progress_ > kStallMax;
    const bool message_stalled = has_partial_message_ && now - message_begin_ > kStallMax;
    if (now - last_received_ > kSilenceMax || queue_stalled || message_stalled) {
        close(lt::errors::timed_out);
        return go_down();
    }
    if (queue_.empty() && now - last_sent_ >= kHeartbeat) send({});
    send_queue();
}

namespace {

class GossipPlugin final : public lt::torrent_plugin {
  public:
    explicit GossipPlugin(std::shared_ptr<SharedState> state) : state_{std::move(state)} {}
    std::shared_ptr<lt::peer_plugin> new_connection(
        const lt::peer_connection_handle& connection) override {
        if (connection.type() != lt::connection_type::bittorrent) return {};
        return std::make_shared<GossipPeer>(state_, connection);
    }

  private:
    std::shared_ptr<SharedState> state_;
};

}  // namespace

std::shared_ptr<lt::torrent_plugin> make_gossip_plugin(std::shared_ptr<SharedState> state) {
    return std::make_shared<GossipPlugin>(std::move(state));
}

void send_to(SharedState& state, wire::PeerId peer, std::string message) {
    const auto at = state.peers.find(peer);
    if (at == state.peers.end()) return;
    if (const auto connection = at->second.lock()) connection->send(std::move(message));
}

void disconnect_after_fault(SharedState& state, wire::PeerId peer) {
    const auto at = state.peers.find(peer);
    if (at == state.peers.end()) return;
    if (const auto connection = at->second.lock()) connection->disconnect_after_fault();
}

}  // namespace swarm
