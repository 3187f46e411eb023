// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <atomic>
#include <chrono>
#include <future>
#include <optional>
#include <string>
#include <vector>

#include "chain/snapshot_file.hpp"
#include "chain_store/chain_store.hpp"
#include "log/logger.hpp"
#include "swarm/torrent_swarm.hpp"

namespace node {

/// Seeds the base files of a node as snapshots.  A thread hashes each new file once, and keeps its
/// torrent in `state/torrents/` for later starts.  Only the loop thread may use this class.
class BaseSeeds {
  public:
    BaseSeeds(std::string home, swarm::TorrentSwarm& torrents, const logging::Logger& log)
        : home_{std::move(home)}, torrents_{torrents}, log_{log} {}
    ~BaseSeeds() { is_stopping_ = true; }

    /// Makes the node seed exactly these files, without waiting for it.  Returns the seeded files,
    /// in the same order, if they have changed since the last call.
    std::optional<std::vector<chain::SnapshotFile>> update(
        const std::vector<chain_store::OfferedBase>& bases);

  private:
    // These functions run on the thread.
    void seed_all();
    [[nodiscard]] chain::SnapshotFile seed(const chain_store::OfferedBase& base) const;
    [[nodiscard]] std::string load_torrent(const chain_store::OfferedBase& base) const;
    [[nodiscard]] std::string hash_file(const chain_store::OfferedBase& base) const;

    std::string home_;
    swarm::TorrentSwarm& torrents_;
    const logging::Logger& log_;
    std::atomic<bool> is_stopping_ = false;
    std::chrono::steady_clock::time_point next_retry_;
    // These two belong to the thread while `job_` is valid.
    std::vector<chain_store::OfferedBase> wanted_;
    std::vector<chain::SnapshotFile> seeded_;
    std::future<void> job_;  // the last member, because its destructor waits for the thread
};

}  // namespace node
