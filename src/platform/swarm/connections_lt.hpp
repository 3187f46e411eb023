// SPDX-License-Identifier: Apache-2.0
// Internal to the module.
#pragma once
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>

#include <libtorrent/peer_connection_handle.hpp>

#include "wire/slots.hpp"

namespace swarm {

/// The BitTorrent connections of all torrents.  Closes those for which wire::Slots has no slot.
/// Only the network thread may use this class, unless a comment says otherwise.
class Connections {
  public:
    explicit Connections(std::int64_t per_address) : slots_{per_address} {}

    /// May close this connection or another one.
    void add(wire::PeerId peer, const lt::peer_connection_handle& connection,
             wire::Slots::Kind kind);
    void remove(wire::PeerId peer);
    /// See wire::Slots::charge_waste.
    void charge_waste(const lt::peer_connection_handle& connection, std::int64_t bytes);
    void set_wallet(wire::PeerId peer, std::optional<base::WalletId> wallet);
    [[nodiscard]] bool is_member(wire::PeerId peer) const { return slots_.is_member(peer); }
    /// Any thread may call this.
    [[nodiscard]] std::set<std::string> member_addresses() const;

  private:
    void close(wire::PeerId peer, const lt::error_code& why);
    void publish_members();

    wire::Slots slots_;
    std::map<wire::PeerId, lt::peer_connection_handle> connections_;
    mutable std::mutex mutex_;
    std::set<std::string> member_addresses_;  // protected by the mutex
};

}  // namespace swarm
