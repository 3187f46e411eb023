// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>
#include <functional>
#include <string>
#include <utility>

#include "http/addresses.hpp"
#include "ledger/protocol_version.hpp"
#include "node/options.hpp"
#include "swarm/torrent_swarm.hpp"
#include "wire/tunnels.hpp"

namespace node {

/// Returns the check for each IP:PORT to which a name leads that a member has announced.
inline std::function<bool(const std::string&)> make_address_check(const Options& options) {
    return [allows_private = options.private_peers](const std::string& ip_and_port) {
        const auto address = http::parse_ip_address(ip_and_port);
        return address && (address->scope == http::Scope::global ||
                           (address->scope == http::Scope::site && allows_private));
    };
}

/// Returns the origin at which other nodes can open tunnels to this one, or an empty text.
inline std::string find_tunnel_origin(const Options& options) {
    const auto found = std::ranges::find_if(options.api_origins, wire::is_https_origin);
    return found == options.api_origins.end() ? "" : *found;
}

/// Returns the options of the swarm.  `node_id` must be 16 random bytes.
inline swarm::SwarmOptions swarm_options(const Options& options, const base::TorrentId& genesis,
                                         std::string node_id) {
    swarm::SwarmOptions to;
    to.listen = options.listen;
    to.port = options.swarm_port;
    to.genesis = genesis;
    to.node_id = std::move(node_id);
    to.trackers = options.trackers;
    to.connections_per_address = options.connections_per_address;
    to.releases_messages = true;
    to.dht = options.dht;
    to.lsd = options.lsd;
    to.local_search = !options.no_lsd;
    to.upnp = options.upnp;
    to.upload_limit = options.upload_limit;
    to.download_limit = options.download_limit;
    to.protocol_version = ledger::highest_protocol_version();
    to.may_dial = make_address_check(options);
    return to;
}

}  // namespace node
