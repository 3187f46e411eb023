// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <stdexcept>
#include <string>

#include "chain/snapshot_offer.hpp"
#include "ledger/base_checker.hpp"
#include "node/options.hpp"
#include "store/system_disk.hpp"
#include "swarm/torrent_swarm.hpp"

namespace node {

/// The snapshot of one peer cannot be used.  The message is a sentence that says why.
class UnusableSnapshot : public std::runtime_error {
  public:
    using runtime_error::runtime_error;
};

/// Downloads a base file from its end to its beginning, and checks each part when it has arrived.
/// Only checked bytes count as progress, so a peer gains no time by sending other parts first.
/// The functions throw UnusableSnapshot.
class SnapshotDownload {
  public:
    /// `folder` is a new path in the data directory.
    SnapshotDownload(const Options& options, swarm::TorrentSwarm& torrents,
                     const chain::ProvenSnapshot& snapshot, std::string folder, wire::PeerId from);
    SnapshotDownload(SnapshotDownload&&) = delete;
    /// Ends the torrent, and deletes the folder.
    ~SnapshotDownload();

    void observe(const wire::SwarmEvent& event);
    /// Checks a few MiB.  Returns false if they have not arrived yet.
    bool check_next_part();
    [[nodiscard]] bool is_complete() const { return is_accepted_ && is_on_disk_; }
    [[nodiscard]] std::int64_t checked_bytes() const { return checked_; }

    /// The path of the complete file in the data directory.
    [[nodiscard]] std::string path() const;
    /// Requires: the download is complete.
    [[nodiscard]] ledger::State state() const;

  private:
    using Clock = std::chrono::steady_clock;
    bool map_file(const std::string& full_path);
    void check_speed() const;
    [[nodiscard]] std::string_view checked_end() const;

    const Options& options_;
    swarm::TorrentSwarm& torrents_;
    store::SystemDisk disk_;
    chain::SnapshotFile file_;
    std::string folder_;
    ledger::BaseChecker checker_;
    disk::Mapping mapping_;
    std::int64_t checked_ = 0;
    bool is_accepted_ = false;
    bool is_on_disk_ = false;
    Clock::time_point started_ = Clock::now();
    Clock::time_point last_progress_ = started_;
};

}  // namespace node
