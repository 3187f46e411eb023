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
// The frames of the extension carry a TLS connection, and that carries a wire::MessageStream.
// Against abuse, Connections limits the number of connections, GuardedPeer their useless packets,
// and a peer that does not read is disconnected before its queue takes too much memory.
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
#include <optional>

#include "base/hash.hpp"
#include "swarm/address_book_lt.hpp"
#include "swarm/guarded_peer_lt.hpp"
#include "wire/message_stream.hpp"
#include "wire/tunnels.hpp"

namespace swarm {

using std::chrono::microseconds;
using std::chrono::seconds;

namespace {

constexpr const char* kExtension = "jc_gossip";
constexpr int kLocalId = 20;  // of incoming messages; libtorrent uses 1, 2, 3, 4, 7 and 8
constexpr int kVersion = 2;
constexpr int kSendBufferMax = 64 * 1024;  // bytes in libtorrent's buffer of a connection
constexpr int kFrameBytesMax = 64 * 1024;
constexpr std::size_t kFrameTextBytes = 16 * 1024;  // that we put into a frame: one TLS record
constexpr std::int64_t kMessageOverhead = 64;       // bytes of prefix, TLS record and frame
constexpr seconds kSilenceMax{10};
constexpr seconds kHeartbeat{3};
constexpr seconds kHandshakeMax{20};
constexpr seconds kStallMax{120};         // without progress of the queue
constexpr seconds kAvoid{600};            // before we dial a peer again that broke a rule
constexpr microseconds kBufferPoll{250};  // at least, while libtorrent's buffer stays full
constexpr std::size_t kLostMax = 64;

/// Returns true if libtorrent closes a connection only because it does not need it for a download.
bool is_without_use(const lt::error_code& why) {
    return why == lt::errors::upload_upload_connection ||
           why == lt::errors::uninteresting_upload_peer || why == lt::errors::torrent_finished ||
           why == lt::errors::timed_out_no_interest || why == lt::errors::timed_out_no_request;
}

}  // namespace

/// A connection of the genesis torrent.  It is up as soon as the TLS handshake is complete.
///  Other BitTorrent clients can connect too, but never are up.
class GossipPeer final : public GuardedPeer, public std::enable_shared_from_this<GossipPeer> {
  public:
    GossipPeer(std::shared_ptr<SharedState> state, lt::peer_connection_handle connection)
        : GuardedPeer{std::move(state), std::move(connection)} {
        if (connection_.is_outgoing()) state_->listening[id_] = connection_.remote();
    }

    lt::string_view type() const override { return kExtension; }
    /// libtorrent calls this only for outgoing connections.
    void on_connected() override {
        set_no_delay(connection_);
        set_attempt("connected, but the peer has not sent the file yet");
        state_->connections.add(id_, connection_, wire::Slots::Kind::outgoing);
    }
    bool on_handshake(lt::span<char const> reserved) override {
        GuardedPeer::on_handshake(reserved);
        if (!connection_.is_outgoing())
            state_->connections.add(id_, connection_, wire::Slots::Kind::incoming);
        return true;
    }
    void add_handshake(lt::entry& handshake) override {
        GuardedPeer::add_handshake(handshake);
        // libtorrent often omits the port with IPv6 and behind a NAT.  Without it, the peer cannot
        // tell others where this node listens.
        if (connection_.is_outgoing())
            handshake.dict().emplace("p", lt::entry::integer_type{state_->port});
        handshake["m"][kExtension] = kLocalId;
        auto& ours = handshake["jc"];
        ours["v"] = kVersion;
        ours["snapshot"] = state_->has_snapshot ? 1 : 0;
        ours["new_block"] = 1;
        ours["service"] = 1;
        ours["protocol"] = state_->protocol_version;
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
        go_down();
        GuardedPeer::on_disconnect(why);
        state_->listening.erase(id_);
    }
    bool can_disconnect(const lt::error_code& why) override {
        return !tls_ || !is_without_use(why);
    }
    bool on_have_all() override { return hides_pieces(); }
    bool on_bitfield(const lt::bitfield&) override { return hides_pieces(); }
    bool on_have(lt::piece_index_t) override { return hides_pieces(); }
    void tick() override;

    void send(std::string message);
    void send_window_update();
    void disconnect_after_fault();
    [[nodiscard]] std::int64_t queued_bytes() const { return stream_.queued_bytes(); }
    [[nodiscard]] bool knows_services() const { return knows_services_; }
    void close_for_memory() { close(lt::errors::no_memory); }

  private:
    void set_attempt(std::string outcome) {
        if (connection_.is_outgoing())
            state_->set_attempt(connection_.remote(), std::move(outcome));
    }
    [[nodiscard]] bool hides_pieces() const {
        return state_->has_genesis_file && !is_other_client_;
    }
    void set_listening_address(const lt::bdecode_node& handshake);
    /// Returns false if the frame is not valid.
    bool receive(std::string_view frame);
    void go_up();
    void go_down(bool reconnect = true);
    void send_queue();
    void send_queue_later(bool has_progress);
    void write_frame();
    void close(lt::error_code why, bool is_fault_of_peer = false);

    int remote_id_ = 0;  // of our extension at the peer
    bool up_ = false;
    bool is_other_client_ = false;
    bool knows_new_block_ = false;
    bool knows_services_ = false;
    bool has_timer_ = false;      // it will call send_queue()
    std::string node_;            // the id that the peer claims
    std::int64_t snapshot_ = -1;  // from the handshake
    std::int64_t protocol_version_ = 1;
    std::optional<TlsConnection> tls_;
    wire::MessageStream stream_;
    std::size_t reported_bytes_ = 0;  // in the last MessageProgress
    Clock::time_point last_received_ = Clock::now();
    Clock::time_point last_sent_ = Clock::now();
    Clock::time_point last_progress_ = Clock::now();  // when the queue last got shorter
};

/// Always returns true.  libtorrent would otherwise remove the plugin, and the connection would no
/// longer be counted.
bool GossipPeer::on_extension_handshake(const lt::bdecode_node& handshake) {
    GuardedPeer::on_extension_handshake(handshake);
    if (tls_ || connection_.is_disconnecting()) return true;  // BEP 10 allows several handshakes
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
    node_ = node;
    snapshot_ = theirs.dict_find_int_value("snapshot", -1);
    knows_new_block_ = theirs.dict_find_int_value("new_block", 0) == 1;
    knows_services_ = theirs.dict_find_int_value("service", 0) == 1;
    // The API shows this number, so it must fit into JSON.
    protocol_version_ =
        std::clamp<std::int64_t>(theirs.dict_find_int_value("protocol", 1), 1, 1'000'000);
    last_received_ = last_progress_ = Clock::now();
    tls_.emplace(state_->identity, connection_.is_outgoing());
    write_frame();
    return true;
}

/// Stores the address at which an incoming peer listens, with the port that it names.
///
/// libtorrent closes an incoming connection if there is another one with the same address and port.
/// But all nodes behind one NAT may name the same port, and a malicious node can name any port.
/// So libtorrent must not learn a port that is already known.  Two entries of its peer list must
/// not get the same port either: it would free the wrong one when a connection ends.
void GossipPeer::set_listening_address(const lt::bdecode_node& handshake) {
    auto listening = connection_.remote();
    const auto port = handshake.dict_find_int_value("p", 0);
    if (port > 0 && port < 65'536) listening.port(static_cast<unsigned short>(port));
    const bool is_known = std::ranges::any_of(
        state_->listening, [&](const auto& other) { return other.second == listening; });
    state_->listening[id_] = listening;
    if (is_known) hide_member(handshake, "p");
}

void GossipPeer::go_up() {
    set_no_delay(connection_);
    up_ = true;
    last_received_ = last_sent_ = last_progress_ = Clock::now();
    state_->peers[id_] = weak_from_this();
    state_->handled.add_peer(id_);
    const auto listening = state_->listening.at(id_);
    const std::string address = write_endpoint(listening);
    {
        const std::scoped_lock lock{state_->mutex};
        state_->stats[id_] = {id_, base::hex(node_), address, connection_.is_outgoing(), 0,
                              0,   protocol_version_};
        state_->endpoints[id_] = listening;
        state_->lost.erase(listening);
    }
    state_->has_new_peer = true;
    state_->send_event(wire::PeerUp{id_, address, node_, connection_.is_outgoing(),
                                    address_group_of(connection_.remote().address()),
                                    tls_->peer_key_hash(), snapshot_ >= 0, snapshot_ > 0,
                                    knows_new_block_, protocol_version_});
}

void GossipPeer::go_down(bool reconnect) {
    if (!up_) return;
    up_ = false;
    for (const auto bytes : state_->handled.take(id_)) stream_.release(bytes);
    state_->handled.remove_peer(id_);
    // An honest peer has at most one long answer on its way when the line is interrupted.
    if (!state_->connections.is_member(id_))
        state_->connections.charge_waste(connection_, stream_.unhandled_bytes());
    stream_ = {};
    state_->peers.erase(id_);
    {
        const std::scoped_lock lock{state_->mutex};
        state_->stats.erase(id_);
        if (reconnect && state_->lost.size() < kLostMax &&
            !wire::is_alias(write_endpoint(state_->endpoints[id_])))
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
    if (id != kLocalId || !tls_) return GuardedPeer::on_extended(length, id, body);
    if (connection_.is_disconnecting()) return true;
    last_received_ = Clock::now();
    const bool is_complete = body.size() >= length;
    if (length > kFrameBytesMax ||
        (is_complete && !receive({body.data(), static_cast<std::size_t>(length)})))
        disconnect_after_fault();
    return true;
}

bool GossipPeer::receive(std::string_view frame) {
    const auto plain = tls_->receive(frame);
    if (!plain) return false;
    write_frame();
    if (!up_ && tls_->is_established() && !connection_.is_disconnecting()) {
        // Someone has connected this node to itself, to appear as a member.
        if (tls_->peer_key_hash() == state_->identity.key_hash()) return false;
        go_up();
    }
    if (!up_) return true;
    allow_traffic(
        -static_cast<std::int64_t>(stream_.partial_bytes()));  // it is counted again below
    auto messages = stream_.receive(*plain);
    if (!messages) return false;
    allow_traffic(static_cast<std::int64_t>(stream_.partial_bytes()));
    state_->count_bytes(id_, std::ssize(frame), 0);
    for (auto& message : *messages) {
        allow_traffic(std::ssize(message) + kMessageOverhead);
        if (!state_->releases_messages) stream_.release(message.size());
        state_->send_event(wire::MessageReceived{id_, std::move(message)});
    }
    send_queue();  // the window may have grown
    return true;
}

void GossipPeer::send(std::string message) {
    if (queued_bytes() == 0) last_progress_ = Clock::now();
    if (message.empty())
        stream_.send_heartbeat();
    else
        stream_.send(std::move(message));
    if (queued_bytes() > wire::kSendQueueBytes) return close_for_memory();
    send_queue();
}

void GossipPeer::send_window_update() {
    for (const auto bytes : state_->handled.take(id_)) stream_.release(bytes);
    stream_.send_heartbeat();
    send_queue();
}

/// Gives libtorrent only as much as it can send soon.  Its buffer has no limit, and with a rate
/// limit a long buffer delays everything else.
void GossipPeer::send_queue() {
    const auto native = connection_.native_handle();
    const auto sent_before = last_sent_;
    while (up_ && native && !connection_.is_disconnecting()) {
        if (native->send_buffer_size() >= kSendBufferMax)
            return send_queue_later(last_sent_ != sent_before);
        const auto queued = queued_bytes();
        const auto plain = stream_.take_output(kFrameTextBytes);
        if (plain.empty()) return;
        if (queued_bytes() < queued) last_progress_ = Clock::now();
        if (!tls_->send(plain)) return disconnect_after_fault();
        write_frame();
    }
}

/// libtorrent does not report when it has sent something, and calls tick() only once per second.
/// A fast line empties the buffer at once, so the first look does not wait.
void GossipPeer::send_queue_later(bool has_progress) {
    if (std::exchange(has_timer_, true)) return;
    const auto timer = std::make_shared<lt::deadline_timer>(*state_->context);
    const auto wait = std::max<Clock::duration>(kBufferPoll, (Clock::now() - last_sent_) / 2);
    timer->expires_after(has_progress ? Clock::duration{} : wait);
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

/// Sends the output of TLS, if there is any.
void GossipPeer::write_frame() {
    const auto message = tls_->take_output();
    if (message.empty()) return;
    constexpr char kExtended = 20;  // BEP 10
    const auto length = static_cast<std::uint32_t>(message.size() + 2);
    std::string frame;
    frame.reserve(message.size() + 6);
    for (const unsigned shift : {24U, 16U, 8U, 0U})
        frame += static_cast<char>((length >> shift) & 255U);
    frame += kExtended;
    frame += static_cast<char>(remote_id_);
    frame += message;
    allow_traffic(std::ssize(frame));
    connection_.send_buffer(frame.data(), static_cast<int>(frame.size()));
    last_sent_ = Clock::now();
    state_->count_bytes(id_, 0, static_cast<std::int64_t>(message.size()));
}

void GossipPeer::tick() try {
    const auto partial = stream_.partial_bytes();
    if (!tls_) return;
    const auto now = Clock::now();
    const bool is_stalled = up_ ? queued_bytes() > 0 && now - last_progress_ > kStallMax
                                : now - last_progress_ > kHandshakeMax;
    if (now - last_received_ > kSilenceMax || is_stalled) return close(lt::errors::timed_out);
    if (!up_) return;
    if (std::exchange(reported_bytes_, partial) != partial && partial > 0)
        state_->send_event(wire::MessageProgress{id_, static_cast<std::int64_t>(partial)});
    if (now - last_sent_ >= kHeartbeat) return send_window_update();
    send_queue();
} catch (const std::exception&) {  // libtorrent would pause the whole session
    close_for_memory();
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

/// Returns null if the peer is no longer connected.
std::shared_ptr<GossipPeer> find_peer(const SharedState& state, wire::PeerId peer) {
    const auto found = state.peers.find(peer);
    return found == state.peers.end() ? nullptr : found->second.lock();
}

/// Disconnects the strangers with the longest queues until the others fit into their limit.
void limit_queues_of_strangers(const SharedState& state) {
    std::vector<std::shared_ptr<GossipPeer>> strangers;
    for (const auto& [id, weak] : state.peers)
        if (auto peer = weak.lock(); peer && !state.connections.is_member(id))
            strangers.push_back(std::move(peer));
    std::ranges::sort(strangers, {}, &GossipPeer::queued_bytes);
    std::int64_t sum = 0;
    for (const auto& peer : strangers)
        if ((sum += peer->queued_bytes()) > wire::kStrangersSendQueueBytes)
            peer->close_for_memory();
}

}  // namespace

std::shared_ptr<lt::torrent_plugin> make_gossip_plugin(std::shared_ptr<SharedState> state) {
    return std::make_shared<GossipPlugin>(std::move(state));
}

void send_to(SharedState& state, wire::PeerId peer, std::string message) {
    const auto connection = find_peer(state, peer);
    if (connection == nullptr) return;
    if (!state.connections.is_member(peer))
        state.queued_since_check += wire::window_bytes(message.size());
    connection->send(std::move(message));
    if (state.queued_since_check < wire::kWindowBytes) return;
    state.queued_since_check = 0;
    limit_queues_of_strangers(state);
}

std::int64_t queued_bytes(const SharedState& state, wire::PeerId peer) {
    const auto connection = find_peer(state, peer);
    return connection == nullptr ? 0 : connection->queued_bytes();
}

bool knows_services(const SharedState& state, wire::PeerId peer) {
    const auto connection = find_peer(state, peer);
    return connection != nullptr && connection->knows_services();
}

void send_window_update(SharedState& state, wire::PeerId peer) {
    if (const auto connection = find_peer(state, peer)) connection->send_window_update();
}

void disconnect_after_fault(SharedState& state, wire::PeerId peer) {
    if (const auto connection = find_peer(state, peer)) connection->disconnect_after_fault();
}

}  // namespace swarm
