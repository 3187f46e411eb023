// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <string>
#include <utility>

#include "http/addresses.hpp"
#include "ledger/protocol_version.hpp"
#include "node/options.hpp"
#include "swarm/torrent_swarm.hpp"

namespace node {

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
    to.may_dial = [allows_private = options.private_peers](const std::string& ip_and_port) {
        const auto address = http::parse_ip_address(ip_and_port);
        return address && (address->scope == http::Scope::global ||
                           (address->scope == http::Scope::site && allows_private));
    };
    return to;
}

}  // namespace node
