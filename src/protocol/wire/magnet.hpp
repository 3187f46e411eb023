// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/id.hpp"

namespace wire {

/// A final block, written as HEIGHT.ID with the id in hex.
struct FinalBlock {
    base::Height height;
    base::BlockId id;
    bool operator==(const FinalBlock&) const = default;
};
std::string write_final(const FinalBlock& block);
base::Result<FinalBlock> parse_final(std::string_view text);

/// A magnet link: all that is needed to join a network, and to verify proofs of it.
struct Magnet {
    base::TorrentId id;                 // xt=urn:btmh:1220…, the torrent of the genesis file
    std::string name;                   // dn
    std::vector<std::string> peers;     // x.pe, HOST:PORT
    std::vector<std::string> trackers;  // tr
    std::optional<base::NetworkId> network = std::nullopt;  // x.network
    /// x.final, the last final block of the node that created the link.
    std::optional<FinalBlock> final = std::nullopt;
    std::vector<std::string> origins = {};  // x.https, at which nodes open tunnels
    bool operator==(const Magnet&) const = default;
};

inline constexpr std::size_t kMagnetBytesMax = 8 * 1024;
inline constexpr std::size_t kMagnetPeersMax = 64;

std::string write_magnet(const Magnet& magnet);
/// Writes a link to the v1 torrent (urn:btih:), for BitTorrent clients that do not know v2.
std::string write_v1_magnet(const base::Sha1& id, const Magnet& magnet);
/// Ignores unknown parameters.  Returns `bad_magnet` if
/// - there is not exactly one v2 hash, or it is invalid;
/// - a peer is not HOST:PORT, x.network is not an id in hex, or x.final is not HEIGHT.ID;
/// - there are two x.network or two x.final;
/// - the text contains control characters;
/// - the text or a list is longer than the limits above.
base::Result<Magnet> parse_magnet(std::string_view text);

/// Returns true for 127.0.0.0/8, ::1 and localhost.
bool is_loopback(std::string_view host_port);
/// Returns true if the link works only on the machine on which it was created.  Then all peers have
/// loopback addresses, and there is no origin, and no tracker that could name others.
bool works_only_locally(const Magnet& magnet);

/// Returns true for HOST:PORT with an IPv4 address or a DNS name, and for [IPv6]:PORT.  The port
/// must be 1 to 65535.
bool is_host_port(std::string_view text);

}  // namespace wire
