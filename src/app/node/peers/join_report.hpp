// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <map>
#include <string>
#include <vector>

#include "log/logger.hpp"
#include "store/data_dir.hpp"
#include "swarm/torrent_swarm.hpp"

namespace node {

/// While a node waits for its admission or its first peer, this file has the text that `jotchain
/// status` shows.
inline constexpr const char* kAdmissionFile = "admission.txt";

/// Returns a text for the user that explains why the genesis file has not arrived: the addresses
/// that the node tried, the result for each, and what to do.
std::string explain_waiting(const std::vector<swarm::DialAttempt>& attempts);

/// Logs this explanation if the genesis file has not arrived after ten seconds, and then once a
/// minute.  Only the loop thread may use this class.
class JoinReport {
  public:
    JoinReport(const swarm::TorrentSwarm& torrents, const logging::Logger& log,
               const store::DataDir& dir)
        : torrents_{torrents}, log_{log}, dir_{dir} {}
    /// Must be called at least every second while the node waits for the file.
    /// `over_https` has the problem of each origin.
    void update(const std::map<std::string, std::string>& over_https);

  private:
    using Clock = std::chrono::steady_clock;

    const swarm::TorrentSwarm& torrents_;
    const logging::Logger& log_;
    const store::DataDir& dir_;
    Clock::time_point next_ = Clock::now() + std::chrono::seconds{10};
};

}  // namespace node
