// SPDX-License-Identifier: Apache-2.0
// Internal to the module.
#pragma once
#include <cstdint>
#include <memory>
#include <set>
#include <utility>

#include "swarm/gossip_lt.hpp"

namespace swarm {

/// Renames a member of a dictionary in libtorrent's receive buffer, which libtorrent reads after
/// its plugins.
void hide_member(const lt::bdecode_node& dictionary, lt::string_view name);

/// The base of our plugins for a connection.  It protects libtorrent from the peer.
///
/// Budgets see only gossip messages.  But libtorrent also handles any number of keep-alives and of
/// pieces that it has not requested, answers each request for hashes into a buffer without a limit,
/// and allocates memory for whatever the metadata of a torrent states.  So this class closes a
/// connection whose traffic is more than its messages and requested pieces explain, or whose
/// metadata is not that of a file of blocks.
///
/// A holepunch message (BEP 55) would make libtorrent dial any address, also in the node's
/// intranet. So this class hides that extension from both sides, and libtorrent then ignores the
/// message.
class GuardedPeer : public lt::peer_plugin {
  public:
    GuardedPeer(std::shared_ptr<SharedState> state, lt::peer_connection_handle connection);

    // A class that overrides one of these functions must call it.
    /// libtorrent calls this also for incoming connections, before it sends anything.
    bool on_handshake(lt::span<char const> reserved) override;
    void add_handshake(lt::entry& handshake) override;
    /// Returns true, because libtorrent would otherwise remove the plugin.
    bool on_extension_handshake(const lt::bdecode_node& handshake) override;
    bool on_extended(int length, int id, lt::span<char const> body) override;
    void on_disconnect(const lt::error_code& why) override;

    bool on_request(const lt::peer_request& request) final;
    bool write_request(const lt::peer_request& request) final;

  protected:
    /// Counts bytes of useful traffic, in either direction.
    void allow_traffic(std::int64_t bytes);

    std::shared_ptr<SharedState> state_;
    lt::peer_connection_handle connection_;
    wire::PeerId id_;

  private:
    class Meter;
    std::shared_ptr<Meter> meter_;
    std::set<std::pair<int, int>> requested_;  // by the peer: piece, and block in it
    std::size_t requests_ = 0;
};

}  // namespace swarm
