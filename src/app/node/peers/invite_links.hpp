// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <vector>

#include "base/hash.hpp"
#include "engine/view.hpp"
#include "node/options.hpp"
#include "node/peers/link_peers.hpp"
#include "wire/magnet.hpp"

namespace node {

/// The magnet links with which others can join the network.
struct InviteLinks {
    wire::Magnet magnet;
    base::Sha1 genesis_v1{};  // info-hash of the v1 torrent of the genesis file
    LinkPeers peers;

    /// Sets the addresses in the links: the current ones of this node, then those of some peers.
    void set_addresses(const Options& options, int port,
                       const std::vector<swarm::PeerStats>& connected);
    /// Adds the last final block to the links, unless it is block 0.  `view` may be null.
    void set_final(const engine::View* view);
    [[nodiscard]] std::string link() const { return wire::write_magnet(magnet); }
    /// Returns the link, followed by a line with a warning if it works only on this machine.
    [[nodiscard]] std::string link_with_note() const;
    /// Returns a link for BitTorrent clients without v2.  `apis` has each ADDRESS:PORT of this
    /// node's API, which is also a tracker.
    [[nodiscard]] std::string v1_link(const std::vector<std::string>& apis) const;
};

}  // namespace node
