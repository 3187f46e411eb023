// SPDX-License-Identifier: Apache-2.0
// Internal to the module.
#pragma once
#include <atomic>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>

#include <libtorrent/peer_connection_handle.hpp>

#include "wire/slots.hpp"

namespace swarm {

/// The BitTorrent connections of all torrents.  Closes those for which wire::Slots has no slot, and
/// those that send useless packets.  Only the network thread may use this class, unless a comment
/// says otherwise.
class Connections {
  public:
    explicit Connections(std::int64_t per_address) : slots_{per_address} {}

    /// May close this connection or another one.
    void add(wire::PeerId peer, const lt::peer_connection_handle& connection,
             wire::Slots::Kind kind);
    void remove(wire::PeerId peer);
    void set_wallet(wire::PeerId peer, std::optional<base::WalletId> wallet);
    [[nodiscard]] bool is_member(wire::PeerId peer) const { return slots_.is_member(peer); }
    /// Any thread may call this.
    [[nodiscard]] std::set<std::string> member_addresses() const;

    /// Closes the connection if it has received more than its messages and the pieces of files can
    /// explain.  Budgets do not see such packets: keep-alives, empty TLS records, unknown
    /// extensions.  `message_bytes` is what all its messages so far may have needed.
    void limit_overhead(wire::PeerId peer, std::int64_t message_bytes);
    /// Does the same for all connections.  libtorrent reports no keep-alives and has a tick only
    /// once per second, so the poll thread asks for this more often while `is_under_attack`.
    void limit_all_overhead();
    /// True for a minute after a flood.  Any thread may call this.
    [[nodiscard]] bool is_under_attack() const;
    /// Closes the connection and returns false if it asks for the same parts of a file again and
    /// again.
    bool allow_request(wire::PeerId peer, const lt::peer_request& request);

  private:
    struct Connection {
        lt::peer_connection_handle handle;
        std::int64_t since_ms = 0;
        std::set<std::pair<int, int>> requested = {};  // piece, and block in it
        std::size_t requests = 0;
        std::int64_t message_bytes = 0;
    };
    /// Also delays further connections from the same address.
    void close_after_flood(wire::PeerId peer);
    void close(wire::PeerId peer, const lt::error_code& why);
    void publish_members();

    wire::Slots slots_;
    std::map<wire::PeerId, Connection> connections_;
    std::atomic<std::int64_t> attacked_until_ms_ = 0;
    mutable std::mutex mutex_;
    std::set<std::string> member_addresses_;  // protected by the mutex
};

}  // namespace swarm
