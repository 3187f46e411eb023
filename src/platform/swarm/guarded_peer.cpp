// SPDX-License-Identifier: Apache-2.0
#include "swarm/guarded_peer_lt.hpp"

#include <libtorrent/bdecode.hpp>
#include <libtorrent/entry.hpp>
#include <libtorrent/error_code.hpp>
#include <libtorrent/peer_connection.hpp>

#include <algorithm>
#include <string>

#include "base/torrent.hpp"
#include "wire/tunnels.hpp"

namespace swarm {

namespace {

constexpr std::int64_t kOverheadBurst = 256 * 1'024;  // handshakes, metadata, an incomplete frame
constexpr std::int64_t kUsefulPerOverhead = 32;       // headers, requests and hashes need far less
constexpr int kUnsentBytesMax = 1 << 20;              // libtorrent buffers half of this for pieces
constexpr int kFileBlockBytes = 16 * 1'024;           // what a BitTorrent client requests at once
constexpr std::size_t kFileBlocksMax = 32'768;        // a client needs a new connection after 2 GiB
constexpr std::size_t kRequestsPerBlock = 4;
constexpr std::int64_t kFloodWasteBytes = 30 * wire::kWasteBytesPerHandshake;

constexpr const char* kHolepunch = "ut_holepunch";
constexpr int kMetadataId = 2;             // under which libtorrent receives the messages of BEP 9
constexpr std::int64_t kMetadataData = 1;  // `msg_type`
constexpr std::ptrdiff_t kMetadataBytesMax = 1'024;  // that of one v2 file has about 200
constexpr std::int64_t kStatedBytesMax = std::int64_t{5} << 30;  // more than any segment

/// Returns true if libtorrent may read this message of BEP 9.
bool is_safe_metadata(lt::span<char const> body, std::int64_t bytes_limit) {
    lt::error_code error;
    if (body.size() > kMetadataBytesMax) return false;
    const auto header = lt::bdecode(body, error);
    if (header.type() != lt::bdecode_node::dict_t) return false;
    const auto data = body.subspan(header.data_section().size());
    if (data.empty()) return header.dict_find_int_value("msg_type") != kMetadataData;
    // Before version 2.0.14, libtorrent expects hashes for each file of a torrent with a v2 id.  It
    // reads outside of its buffers if the metadata is that of a v1 torrent, or of an empty file.
    const auto file = base::read_torrent("d4:info" + std::string(data.begin(), data.end()) + 'e');
    return header.dict_find_int_value("total_size") == data.size() && file && file->v2 &&
           file->length < bytes_limit;
}

}  // namespace

void hide_member(const lt::bdecode_node& dictionary, lt::string_view name) {
    if (dictionary.type() != lt::bdecode_node::dict_t) return;
    for (int index = 0; index < dictionary.dict_size(); ++index)
        if (const auto key = dictionary.dict_at(index).first; key == name)
            *const_cast<char*>(key.data()) = '_';
}

/// Checks the traffic before each packet.  libtorrent tells plugins nothing of keep-alives and of
/// requests for hashes, but it passes all bytes to a cipher.  This cipher leaves them as they are.
class GuardedPeer::Meter final : public lt::crypto_plugin {
  public:
    explicit Meter(lt::peer_connection_handle connection) : connection_{std::move(connection)} {}

    std::tuple<int, int, int> decrypt(lt::span<lt::span<char>> buffers) override {
        is_flooded = is_flooded || is_over_limit();
        if (is_flooded) return {0, -1, 0};  // libtorrent then closes the connection
        int bytes = 0;
        for (const auto buffer : buffers) bytes += static_cast<int>(buffer.size());
        return {0, bytes, 0};
    }
    // libtorrent uses the cipher only to receive.
    std::tuple<int, lt::span<lt::span<char const>>> encrypt(lt::span<lt::span<char>>) override {
        return {};
    }
    void set_incoming_key(lt::span<char const>) override {}
    void set_outgoing_key(lt::span<char const>) override {}

    std::int64_t useful_bytes = 0;
    bool is_flooded = false;

  private:
    [[nodiscard]] bool is_over_limit() const {
        const auto native = connection_.native_handle();
        if (!native) return false;
        const auto& bytes = native->statistics();
        const auto traffic = bytes.total_protocol_download() + bytes.total_payload_download() +
                             bytes.total_protocol_upload();
        const auto overhead = kOverheadBurst +
                              (now_ms() - since_ms_) / 1'000 * wire::kOverheadBytes +
                              (useful_bytes + bytes.total_payload_upload()) / kUsefulPerOverhead;
        return traffic > useful_bytes + overhead || native->send_buffer_size() > kUnsentBytesMax;
    }

    lt::peer_connection_handle connection_;
    std::int64_t since_ms_ = now_ms();
};

GuardedPeer::GuardedPeer(std::shared_ptr<SharedState> state, lt::peer_connection_handle connection)
    : state_{std::move(state)},
      connection_{std::move(connection)},
      id_{state_->next_peer++},
      meter_{std::make_shared<Meter>(connection_)} {}

bool GuardedPeer::on_handshake(lt::span<char const>) {
    set_no_delay(connection_);
    // libtorrent has added what earlier connections downloaded from this peer to the statistics.
    if (const auto native = connection_.native_handle())
        allow_traffic(native->statistics().total_payload_download());
    lt::bt_peer_connection_handle{connection_}.switch_recv_crypto(meter_);
    return true;
}

void GuardedPeer::add_handshake(lt::entry& handshake) { handshake["m"].dict().erase(kHolepunch); }

bool GuardedPeer::on_extension_handshake(const lt::bdecode_node& handshake) {
    if (handshake.type() != lt::bdecode_node::dict_t) return true;
    hide_member(handshake.dict_find_dict("m"), kHolepunch);
    if (!wire::is_alias(connection_.remote().address().to_string())) return true;
    // libtorrent takes the peer of a tunnel for a local one.  It would dial the private addresses
    // that this peer names, and any port of this machine.
    hide_member(handshake.dict_find_dict("m"), "ut_pex");
    hide_member(handshake, "p");
    return true;
}

bool GuardedPeer::on_extended(int length, int id, lt::span<char const> body) {
    if (id != kMetadataId || body.size() < length) return false;
    if (is_safe_metadata(body, std::max(kStatedBytesMax, state_->last_fetch_bytes + 1)))
        return false;
    connection_.disconnect(lt::errors::invalid_metadata_message, lt::operation_t::bittorrent,
                           lt::peer_connection_interface::peer_error);
    return true;
}

void GuardedPeer::on_disconnect(const lt::error_code&) {
    if (meter_->is_flooded) state_->connections.charge_waste(connection_, kFloodWasteBytes);
    state_->connections.remove(id_);
}

/// A peer that asks for the same parts of a file again and again counts as a flood.
bool GuardedPeer::on_request(const lt::peer_request& request) {
    if (requested_.size() < kFileBlocksMax)
        requested_.emplace(static_cast<int>(request.piece), request.start / kFileBlockBytes);
    if (++requests_ > kRequestsPerBlock * (requested_.size() + 8)) meter_->is_flooded = true;
    return meter_->is_flooded;
}

bool GuardedPeer::write_request(const lt::peer_request& request) {
    allow_traffic(request.length);
    return false;
}

void GuardedPeer::allow_traffic(std::int64_t bytes) { meter_->useful_bytes += bytes; }

}  // namespace swarm
