// SPDX-License-Identifier: Apache-2.0
#pragma once
#include <algorithm>

#include "chain/valid_block.hpp"

namespace chain {

/// The context of a transaction in a block that is mined on `tip` now.  It refers to `tip`.
inline ledger::TxContext next_block_context(const ValidBlock& tip, base::Time now) {
    const auto time = std::max(now, earliest_time(tip));  // our clock may be behind
    const auto difficulty = next_difficulty(header_parent(tip), tip.params());
    return {tip.network, tip.height().next(), time, tip.params(), tip.state, difficulty};
}

}  // namespace chain
