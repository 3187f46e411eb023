// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>
#include <functional>
#include <string>
#include <utility>

#include "chain/valid_block.hpp"

namespace node {

/// Tells the operator which transactions the node has executed.  It writes at most kLinesMax lines
/// in a period and only counts the others, so that an import or a download cannot flood the log.
class ActionLog {
  public:
    static constexpr std::int64_t kLinesMax = 50;
    static constexpr std::int64_t kPeriodMs = 10'000;

    enum class Detail {
        names,   // of actions, for a log that must not contain the values of records
        events,  // with their public values
    };
    /// Gets texts that users have chosen, and must escape them.
    using Write = std::function<void(const std::string& line)>;

    ActionLog(Detail detail, Write write) : detail_{detail}, write_{std::move(write)} {}

    /// Reports the blocks that the chain of `old_tip` lacks.  Reads nothing from the disk.
    void report_blocks(const chain::ValidBlock& old_tip, const chain::ValidBlock& tip);
    void report_receipt(base::Height height, const ledger::Receipt& receipt);
    /// Begins a new period if it is due, and says how many lines the last one has left out.
    void tick(std::int64_t steady_ms);

  private:
    Detail detail_;
    Write write_;
    std::int64_t period_end_ms_ = 0;
    std::int64_t lines_ = 0;  // of this period, including those that were left out
};

}  // namespace node
