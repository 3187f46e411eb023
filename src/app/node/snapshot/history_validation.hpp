// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <optional>
#include <string>

#include "engine/sync/history_download.hpp"
#include "log/logger.hpp"
#include "node/snapshot/history_worker.hpp"
#include "node/snapshot/old_segment.hpp"

namespace node {

/// Validates the chain of a node that has started from a snapshot, from block 0 on.  The blocks
/// before the snapshot come from peers, and the later ones from the provisional store.  At the end
/// it hands all blocks over to the ordinary store (docs/STORAGE.md).  Only the loop may use it.
class HistoryValidation {
  public:
    /// `tip` is a block of the provisional store, and `home` the root of `disk`.
    HistoryValidation(const std::string& home, disk::Disk& disk, swarm::TorrentSwarm& torrents,
                      const logging::Logger& log, const chain::ValidBlock& tip,
                      const HistoryWorker::Options& options);

    /// Returns true if the event concerns only the history.
    bool observe(const wire::SwarmEvent& event);
    /// In a closed network, only members are asked.
    void set_member(wire::PeerId peer, bool is_member);
    void receive(engine::ForwardHistory answer);
    /// Call it once per second.  While the disk is nearly full, nothing is fetched or written.
    void tick(bool is_disk_low);
    /// Call it after each round of events.  Returns true if the ordinary store has all blocks of
    /// the chain now.  Then the node must reopen before it handles another event.
    [[nodiscard]] bool advance(const chain::Chain& chain);
    [[nodiscard]] api::HistoryInfo info() const;

  private:
    void use_report(HistoryWorker::Report report);
    void log_failure() const;
    void get_old_blocks();
    void update_segment();
    bool hand_over(const chain::Chain& chain);

    disk::Disk& disk_;
    swarm::TorrentSwarm& torrents_;
    const logging::Logger& log_;
    const std::string downloads_;  // a folder, with one folder for each segment
    const base::Height snapshot_;
    const bool is_closed_;
    engine::HistoryDownload download_;
    std::optional<OldSegment> segment_;
    std::uint64_t segment_count_ = 0;
    HistoryWorker worker_;
    HistoryWorker::Report report_;  // the newest one
    int wait_ticks_ = 1;            // at first, until the free space is known
    bool is_disk_low_ = false;
};

}  // namespace node
