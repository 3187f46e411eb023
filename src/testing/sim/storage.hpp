// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chain_store/chain_store.hpp"
#include "disk/memory_disk.hpp"
#include "sim/random.hpp"

namespace sim {

/// The real store of a node, on a disk in memory.  The class does the work of the thread that
/// saves, at random times.  It also remembers what the store has reported as written, and checks at
/// each start that none of it is lost.
class Storage {
  public:
    Storage(chain::ValidBlockPtr genesis, std::uint64_t seed)
        : genesis_{std::move(genesis)}, random_{seed} {}

    struct Content {
        chain::ValidBlockPtr saved;        // may be null
        std::vector<chain::Block> blocks;  // to replay
    };
    /// Opens the store as after a crash.  Sometimes the power fails again during the recovery.
    Content open();

    // These two throw disk::PowerCut.  Then only `open` may follow.
    void append(const chain::Block& block, bool must_sync);
    /// Call this once per second.  Returns a block some seconds after it was saved.
    std::optional<chain::SavedBlock> work(const chain::ValidBlockPtr& final);
    /// Makes the power fail after this number of further writes.
    void cut_power_after(std::int64_t writes);

    /// Requires: the last block of the segment is saved.
    [[nodiscard]] std::string read_segment(const std::string& name);
    using Backup = std::map<std::string, std::string>;  // the content of each path
    [[nodiscard]] Backup make_backup();
    /// Requires: the node is not running.
    void restore(const Backup& backup);

    struct Counts {
        std::int64_t saves = 0;
        std::int64_t switches = 0;        // to a new base
        std::int64_t write_crashes = 0;   // between two writes
        std::int64_t switch_crashes = 0;  // those of them during a switch
    };
    [[nodiscard]] const Counts& counts() const { return counts_; }
    /// Called if the store has lost or damaged something.
    std::function<void(std::string)> on_fault = [](const std::string&) {};

  private:
    struct AppendedBlock {
        base::BlockId id;
        base::BlockId parent;
        base::Height height;
        bool is_synced = false;
    };
    void restart_disk();
    Content read_content();
    void check_content(const Content& content);
    void check_files();
    void write_next(const chain::ValidBlockPtr& final);

    chain::ValidBlockPtr genesis_;
    Random random_;
    disk::MemoryDisk disk_{std::uint64_t{16} << 20U};
    std::unique_ptr<chain_store::ChainStore> store_;
    std::optional<chain::SavedBlock> unreported_;  // the engine does not know yet that it is saved
    ledger::Checkpoint saved_{{0}, genesis_->id()};
    std::vector<AppendedBlock> appended_;  // parents first
    enum class Activity { none, write, base };
    Activity activity_ = Activity::none;  // stays set if the power fails
    Counts counts_;
};

}  // namespace sim
