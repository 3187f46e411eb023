// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "node/storage/store_tasks.hpp"
#include "swarm/torrent_swarm.hpp"

namespace node {

/// Downloads damaged segments again, into the directory `repair/`.  The chain has their
/// info-hashes, so any peer may send them.  Only the loop thread may use this class.
class SegmentRepair {
  public:
    /// Deletes the directory, which can contain files of an earlier process.
    SegmentRepair(const std::string& home, swarm::TorrentSwarm& torrents,
                  const logging::Logger& log);

    /// Stops seeding the segments among these files, and begins to download them.
    void update(const std::vector<chain_store::Damage>& damaged);
    /// Returns the file if the event completes one of the downloads.
    std::optional<FetchedSegment> observe(const wire::SwarmEvent& event);

  private:
    struct Download {
        chain::Segment segment;
        std::string folder = {};  // empty while the download does not run
        std::chrono::steady_clock::time_point not_before = {};
    };

    void begin(Download& download);

    std::string folder_;
    swarm::TorrentSwarm& torrents_;
    const logging::Logger& log_;
    std::map<base::TorrentId, Download> downloads_;
    std::uint64_t count_ = 0;
};

}  // namespace node
