// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <cstdint>

#include "chain/valid_block.hpp"

namespace api {

/// Counts what has entered and left the best chain, for the metrics.  No number ever falls.
struct ChainTotals {
    std::int64_t blocks = 0;
    std::int64_t applied_transactions = 0;
    std::int64_t failed_transactions = 0;
    std::int64_t gas = 0;
    std::int64_t reorganisations = 0;
    std::int64_t reverted_blocks = 0;

    /// Counts a change of the tip.  Reads only blocks that are in memory.
    void add(const chain::ValidBlock& old_tip, const chain::ValidBlock& new_tip);
};

}  // namespace api
