// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "api/status/node_info.hpp"
#include "node/files/file_torrents.hpp"
#include "node/options.hpp"
#include "node/storage/disk_space.hpp"
#include "node/storage/file_checks.hpp"

namespace node {

struct FetchedSegment {
    chain::Segment segment;
    std::string path;  // begins with the data directory
};

/// What the loop must act on after work on the store.
struct StoreResults {
    std::optional<chain::SavedBlock> saved;
    std::vector<FileTorrents> torrents;        // of segments that the node can seed now
    std::vector<chain::Segment> old_segments;  // those of them that were saved before the start
};

/// The slow work on a store, in short rounds.  Only the thread that saves may use this class.
class StoreTasks {
  public:
    using Clock = std::chrono::steady_clock;

    /// `saved` is the block at which the node starts.  It may be null.
    StoreTasks(const Options& options, disk::Disk& disk, chain_store::ChainStore& store,
               const chain::ValidBlock* saved, const logging::Logger& log);

    void add(chain::ValidBlockPtr final) { final_ = std::move(final); }
    void add(FetchedSegment fetched) { fetched_.push_back(std::move(fetched)); }
    /// Throws ledger::DamagedFile if a derived file is damaged.  Work that fails because the disk
    /// is full is repeated in a later round.
    StoreResults run_round();
    /// When the next round is due if nothing is added.
    [[nodiscard]] Clock::time_point next_round() const;
    [[nodiscard]] api::StorageInfo info() const;
    /// Saves the last final block, and records that the node has stopped cleanly.
    void finish() {
        attempt(&StoreTasks::save_final);
        checks_.record_clean_exit();
    }

  private:
    void attempt(void (StoreTasks::*task)());
    void save_final();
    void drop_old_blocks();
    void write_base();
    void replace_segments();
    void load_old_torrents();
    void check_files() { checks_.check_if_due(); }
    bool add_torrents(const chain::Segment& segment);
    void set_saved(chain::SavedBlock saved);
    void return_memory();

    std::string home_;
    chain_store::ChainStore& store_;
    const logging::Logger& log_;
    DiskSpace space_;
    FileChecks checks_;
    std::shared_ptr<const chain::Archive> archive_;  // null until a block is saved
    chain::ValidBlockPtr final_;                     // null if it is saved
    std::vector<FetchedSegment> fetched_;
    std::int64_t next_segment_ = 0;  // the first one that was not complete at the last save
    base::Height old_end_{-1};       // the segments up to this block are not seeded yet
    bool is_writing_base_ = false;
    std::int64_t base_needs_bytes_ = 0;
    bool has_more_work_ = false;
    std::optional<Clock::time_point> trim_at_;
    Clock::time_point earliest_trim_;
    StoreResults results_;
};

}  // namespace node
