// SPDX-License-Identifier: Apache-2.0
#include <libtorrent/announce_entry.hpp>

#include "swarm/impl_lt.hpp"

namespace swarm {

namespace {

/// libtorrent announces from each local address, and skips those that have no route to the tracker.
/// So a tracker has failed only if it has failed for all addresses.
std::optional<TrackerResult> result_of(const lt::announce_entry& tracker) {
    bool is_waiting = tracker.endpoints.empty();
    std::string error = "it cannot be reached from the address of --listen";
    for (const auto& endpoint : tracker.endpoints) {
        const auto& announce = endpoint.info_hashes[lt::protocol_version::V2];
        if (announce.fails == 0 && announce.start_sent) return TrackerResult{tracker.url, {}};
        if (announce.fails == 0)
            is_waiting = true;
        else if (announce.last_error != lt::errors::announce_skipped)
            error = announce.last_error == lt::errors::tracker_failure && !announce.message.empty()
                        ? announce.message
                        : announce.last_error.message();
    }
    if (is_waiting) return std::nullopt;
    return TrackerResult{tracker.url, std::move(error)};
}

}  // namespace

std::vector<TrackerResult> TorrentSwarm::tracker_results() const {
    std::vector<TrackerResult> results;
    if (impl_->options.trackers.empty()) return results;
    const std::scoped_lock lock{impl_->mutex};
    const auto genesis = impl_->torrents.find(impl_->options.genesis.hex());
    if (genesis == impl_->torrents.end()) return results;
    for (const auto& tracker : genesis->second.handle.trackers())
        if (auto result = result_of(tracker)) results.push_back(std::move(*result));
    return results;
}

}  // namespace swarm
