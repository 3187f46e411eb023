// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <set>
#include <string>

#include "engine/driver.hpp"
#include "node/files/block_file.hpp"
#include "node/storage/storage.hpp"

namespace node {

/// Gives an engine the stored blocks above the saved state at a start, and reports the progress.
/// Only the loop thread may use this class.
class Replay {
  public:
    /// Requires: the engine has not got any block yet.
    Replay(std::string home, Storage& storage, engine::Driver& driver, const logging::Logger& log);

    /// Gives the engine a few blocks, or waits a moment if too many are not saved yet.  Returns
    /// false at the end.
    bool step();
    /// Logs the progress every two seconds, and then returns true.
    bool report_progress();
    /// Returns true while the chain ends before the last stored block, because a file with blocks
    /// is damaged or missing.  A node that mined then would compete with its own chain.
    [[nodiscard]] bool lacks_blocks() const { return tip().height() < lacking_; }
    /// Writes or removes the file `missing_blocks`, with which `lacks_blocks` survives a restart.
    /// Requires: `step` has returned false.
    void update_gap_file();
    void describe(api::StorageInfo& info) const;

  private:
    using Clock = std::chrono::steady_clock;
    static constexpr std::chrono::seconds kReportInterval{2};

    [[nodiscard]] const chain::ValidBlock& tip() const { return *driver_.engine().chain().tip(); }
    bool read_store();
    void note_block(const ledger::Checkpoint& block, const base::BlockId& parent);
    [[nodiscard]] bool ends_behind_gap() const;
    void find_gap();
    bool open_export();
    bool read_export();

    std::string home_;
    Storage& storage_;
    engine::Driver& driver_;
    const logging::Logger& log_;
    base::Height saved_;               // at the start
    std::set<base::BlockId> dropped_;  // by the operator, and their descendants so far
    std::int64_t blocks_ = 0;
    ledger::Checkpoint last_;           // that was read from the store, and is not excluded
    std::set<base::BlockId> excluded_;  // stored blocks that can never be part of the chain
    bool has_damage_ = false;
    bool is_gap_written_ = false;
    base::Height lacking_;
    std::string lacking_file_;
    std::optional<BlockFile> export_;
    std::optional<std::int64_t> percent_;
    Clock::time_point next_report_ = Clock::now() + kReportInterval;
};

}  // namespace node
