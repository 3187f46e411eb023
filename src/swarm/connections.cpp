// SPDX-License-Identifier: Apache-2.0
#include "swarm/connections_lt.hpp"

#include <libtorrent/error_code.hpp>
#include <libtorrent/peer_connection.hpp>

#include "swarm/gossip_lt.hpp"

namespace swarm {

namespace {

constexpr std::int64_t kOverheadBurst = 256 * 1'024;  // handshakes, metadata, an incomplete frame
constexpr std::int64_t kPayloadPerOverhead = 32;      // requests and hashes need far less
constexpr int kFileBlockBytes = 16 * 1'024;           // what a BitTorrent client requests at once
constexpr std::size_t kFileBlocksMax = 32'768;        // a client needs a new connection after 2 GiB
constexpr std::size_t kRequestsPerBlock = 4;

}  // namespace

void Connections::add(wire::PeerId peer, const lt::peer_connection_handle& connection,
                      wire::Slots::Kind kind) {
    connections_.emplace(peer, Connection{connection, now_ms()});
    const auto group = address_group_of(connection.remote().address());
    if (const auto surplus = slots_.add(peer, group, kind, now_ms()))
        close(*surplus, lt::errors::too_many_connections);
}

void Connections::remove(wire::PeerId peer) {
    const bool was_member = slots_.is_member(peer);
    slots_.remove(peer);
    connections_.erase(peer);
    if (was_member) publish_members();
}

void Connections::set_wallet(wire::PeerId peer, std::optional<base::WalletId> wallet) {
    if (!slots_.set_wallet(peer, wallet)) close(peer, lt::errors::too_many_connections);
    publish_members();
}

std::set<std::string> Connections::member_addresses() const {
    const std::scoped_lock lock{mutex_};
    return member_addresses_;
}

void Connections::publish_members() {
    const std::scoped_lock lock{mutex_};
    member_addresses_ = slots_.member_addresses();
}

void Connections::limit_overhead(wire::PeerId peer, std::int64_t message_bytes) {
    const auto found = connections_.find(peer);
    const auto native =
        found == connections_.end() ? nullptr : found->second.handle.native_handle();
    if (!native) return;
    found->second.message_bytes = message_bytes;
    const auto& bytes = native->statistics();
    const auto payload = bytes.total_payload_download() + bytes.total_payload_upload();
    const auto seconds = (now_ms() - found->second.since_ms) / 1'000;
    const auto allowed = kOverheadBurst + seconds * wire::kOverheadBytes + message_bytes +
                         payload / kPayloadPerOverhead;
    if (bytes.total_protocol_download() > allowed) close_after_flood(peer);
}

void Connections::limit_all_overhead() {
    for (auto next = connections_.begin(); next != connections_.end();) {
        const auto peer = next->first;
        limit_overhead(peer, next->second.message_bytes);  // may remove the connection
        next = connections_.upper_bound(peer);
    }
}

bool Connections::is_under_attack() const { return now_ms() < attacked_until_ms_; }

bool Connections::allow_request(wire::PeerId peer, const lt::peer_request& request) {
    const auto found = connections_.find(peer);
    if (found == connections_.end()) return true;
    auto& connection = found->second;
    if (connection.requested.size() < kFileBlocksMax)
        connection.requested.emplace(static_cast<int>(request.piece),
                                     request.start / kFileBlockBytes);
    if (++connection.requests <= kRequestsPerBlock * (connection.requested.size() + 8)) return true;
    close_after_flood(peer);
    return false;
}

void Connections::close_after_flood(wire::PeerId peer) {
    attacked_until_ms_ = now_ms() + 60'000;
    slots_.charge_flood(peer, now_ms());
    close(peer, lt::errors::invalid_message);
}

/// After `peer_error`, libtorrent does not dial the address again at once.
void Connections::close(wire::PeerId peer, const lt::error_code& why) {
    auto closed = connections_.extract(peer);
    if (closed && closed.mapped().handle.native_handle())
        closed.mapped().handle.disconnect(why, lt::operation_t::bittorrent,
                                          lt::peer_connection_interface::peer_error);
}

}  // namespace swarm
