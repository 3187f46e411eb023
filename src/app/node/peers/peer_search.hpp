// SPDX-License-Identifier: Apache-2.0
// Tells the operator when a way to find peers does not work.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "node/options.hpp"
#include "swarm/torrent_swarm.hpp"

namespace node {

/// Returns a warning if options need other machines, but the node listens on a loopback address.
/// libtorrent sends their traffic only from that address.  Otherwise returns an empty text.
std::string describe_loopback_conflict(const Options& options);

/// Logs when a tracker fails, fails in another way, or works again.
class TrackerLog {
  public:
    explicit TrackerLog(const logging::Logger& log) : log_{log} {}

    void update(const std::vector<swarm::TrackerResult>& results);
    [[nodiscard]] bool has_failures() const { return !errors_.empty(); }

  private:
    const logging::Logger& log_;
    std::map<std::string, std::string> errors_;  // by URL
};

}  // namespace node
