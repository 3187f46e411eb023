// SPDX-License-Identifier: Apache-2.0
#include "node/peers/peer_search.hpp"

#include <algorithm>
#include <utility>

#include "http/addresses.hpp"
#include "wire/magnet.hpp"

namespace node {

namespace {

bool is_local_tracker(const std::string& url) {
    const auto scheme_end = url.find("://");
    const auto rest = scheme_end == std::string::npos ? url : url.substr(scheme_end + 3);
    return wire::is_loopback(rest.substr(0, rest.find('/')) + ':');
}

}  // namespace

std::string describe_loopback_conflict(const Options& options) {
    if (!http::is_loopback_host(options.listen)) return {};
    std::string names;
    for (const auto& [name, is_used] :
         {std::pair{"--tracker", !std::ranges::all_of(options.trackers, is_local_tracker)},
          {"--dht", options.dht},
          {"--lsd", options.lsd},
          {"--upnp", options.upnp}})
        if (is_used) names += (names.empty() ? "" : ", ") + std::string{name};
    if (names.empty()) return {};
    return "The traffic of " + names + " cannot leave this machine, because the node listens on " +
           options.listen + ". To reach other machines, start it with --listen 0.0.0.0.";
}

void TrackerLog::update(const std::vector<swarm::TrackerResult>& results) {
    for (const auto& [url, error] : results) {
        if (error.empty()) {
            if (errors_.erase(url) > 0)
                log_.write("tracker_recovered", "The tracker " + url + " works again.",
                           base::Json::object({{"tracker", url}}));
        } else if (std::exchange(errors_[url], error) != error) {
            log_.write("tracker_failed",
                       "The node finds no peers with the tracker " + url +
                           ", and will try again: " + error,
                       base::Json::object({{"tracker", url}}), logging::Level::warning);
        }
    }
}

}  // namespace node
