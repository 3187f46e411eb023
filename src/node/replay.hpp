// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <chrono>
#include <string>

#include "engine/driver.hpp"
#include "node/block_file.hpp"
#include "node/storage.hpp"

namespace node {

/// Gives an engine the stored blocks above the saved state at a start, and reports the progress.
/// Only the loop thread may use this class.
class Replay {
  public:
    /// Requires: the engine has not got any block yet.
    Replay(std::string home, Storage& storage, engine::Driver& driver, const Logger& log);

    /// Gives the engine a few blocks, or waits a moment if too many are not saved yet.  Returns
    /// false at the end.
    bool step();
    /// Logs the progress every two seconds, and then returns true.
    bool report_progress();
    /// Returns true while the chain ends before the last stored block, because a file with blocks
    /// is damaged or missing.  A node that mined then would compete with its own chain.
    [[nodiscard]] bool lacks_blocks() const { return tip().height() < lacking_; }
    void describe(api::StorageInfo& info) const;

  private:
    using Clock = std::chrono::steady_clock;
    static constexpr std::chrono::seconds kReportInterval{2};

    [[nodiscard]] const chain::ValidBlock& tip() const { return *driver_.engine().chain().tip(); }
    bool read_store();
    void find_gap();
    bool open_export();
    bool read_export();

    std::string home_;
    Storage& storage_;
    engine::Driver& driver_;
    const Logger& log_;
    base::Height saved_;  // at the start
    std::int64_t blocks_ = 0;
    ledger::Checkpoint last_;  // that was read from the store
    bool has_damage_ = false;
    base::Height lacking_;
    std::string lacking_file_;
    std::optional<BlockFile> export_;
    std::optional<std::int64_t> percent_;
    Clock::time_point next_report_ = Clock::now() + kReportInterval;
};

}  // namespace node
