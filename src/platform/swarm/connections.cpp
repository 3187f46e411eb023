// SPDX-License-Identifier: Apache-2.0
#include "swarm/connections_lt.hpp"

#include <libtorrent/error_code.hpp>
#include <libtorrent/peer_connection.hpp>

#include "swarm/gossip_lt.hpp"

namespace swarm {

void Connections::add(wire::PeerId peer, const lt::peer_connection_handle& connection,
                      wire::Slots::Kind kind) {
    connections_.emplace(peer, connection);
    const auto group = address_group_of(connection.remote().address());
    if (const auto surplus = slots_.add(peer, group, kind, now_ms()))
        close(*surplus, lt::errors::too_many_connections);
}

void Connections::charge_waste(const lt::peer_connection_handle& connection, std::int64_t bytes) {
    slots_.charge_waste(address_group_of(connection.remote().address()), bytes, now_ms());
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

/// After `peer_error`, libtorrent does not dial the address again at once.
void Connections::close(wire::PeerId peer, const lt::error_code& why) {
    auto closed = connections_.extract(peer);
    if (closed && closed.mapped().native_handle())
        closed.mapped().disconnect(why, lt::operation_t::bittorrent,
                                   lt::peer_connection_interface::peer_error);
}

}  // namespace swarm
