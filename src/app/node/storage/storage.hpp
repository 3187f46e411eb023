// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <map>
#include <string>
#include <vector>

#include "engine/event.hpp"
#include "node/storage/save_delay.hpp"
#include "node/storage/saver.hpp"
#include "node/storage/stall_watch.hpp"

namespace node {

/// The chain on the disk as the loop sees it: a store, and the thread that saves to it.  Only the
/// loop thread may use this class.
class Storage {
  public:
    /// The root of `disk` is the data directory.  See Saver for `on_change`.  Requires: the store
    /// was just opened, and outlives this object.
    Storage(const Options& options, disk::Disk& disk, chain_store::ChainStore& store,
            std::function<void()> on_change, const logging::Logger& log);

    /// Returns the block at which the engine starts.  Returns null if none is saved, and from the
    /// second call on.
    chain::ValidBlockPtr take_saved() { return std::move(start_); }
    void append(const engine::StoreBlock& block);
    /// Lets the thread save this block soon if it is new.  Requires: the block is in `blocks.log`.
    void set_final(const chain::ValidBlockPtr& final);
    /// Also begins a save that is due, and looks whether the thread hangs, so call it several times
    /// a second.  Throws ledger::DamagedFile if the state must be rebuilt.
    StoreResults take_results();
    /// Returns true if the final blocks that are not saved yet need too much memory.
    [[nodiscard]] bool is_behind() const;
    [[nodiscard]] bool is_disk_low() const { return saver_.info().is_disk_low; }
    [[nodiscard]] bool is_saver_stalled() const { return saver_watch_.stalled_seconds() > 0; }
    /// Logs what the store has repaired by itself.  Returns true if a file was damaged.
    bool log_repairs();
    [[nodiscard]] api::StorageInfo info() const;

    chain_store::ChainStore& store() { return store_; }
    /// Passes on the last final block without the usual delay, so that it is saved before the end.
    void prepare_stop() {
        if (delayed_ != nullptr) saver_.save(delayed_);
    }
    Saver& saver() { return saver_; }

  private:
    void watch_saver();

    std::string home_;
    chain_store::ChainStore& store_;
    const logging::Logger& log_;
    chain::ValidBlockPtr start_;
    base::Height final_;
    chain::ValidBlockPtr delayed_;  // the final block, until the thread gets it
    SaveDelay delay_;
    /// The blocks that one call of `set_final` has added.
    struct Unsaved {
        std::int64_t bytes = 0;
        base::Time time;  // of the last one
    };
    std::map<base::Height, Unsaved> unsaved_;
    std::int64_t unsaved_bytes_ = 0;
    std::int64_t rewritten_files_ = 0;  // after damage
    StallWatch saver_watch_;
    Saver saver_;
};

}  // namespace node
