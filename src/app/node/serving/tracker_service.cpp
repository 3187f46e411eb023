// SPDX-License-Identifier: Apache-2.0
#include "node/serving/tracker_service.hpp"

#include "base/torrent.hpp"
#include "node/tick.hpp"

namespace node {

api::Response TrackerService::announce(const api::Request& request, const api::NodeInfo& info) {
    auto hashes = files_.tracked_hashes(api::query_value(request.query, "info_hash").value_or(""));
    for (const auto& [name, text] : *info.torrent_files) {
        const auto facts = base::read_torrent(*text);
        if (facts && facts->v1) hashes.emplace(base::view(*facts->v1));
        if (facts && facts->v2) hashes.emplace(base::view(facts->v2->hash).substr(0, 20));
    }
    const std::scoped_lock lock{mutex_};
    tracker_.set_torrents(std::move(hashes));
    auto host = request.host.substr(0, request.host.rfind(':'));
    if (host == "localhost") host = "127.0.0.1";  // the tracker returns only addresses
    return {200,
            "text/plain",
            tracker_.announce({request.query, request.client, host, swarm_port_, wall_clock()}),
            {}};
}

}  // namespace node
